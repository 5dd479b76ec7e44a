package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Progress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rules of messages, each weakened. */
final class CausalMutations {

    /**
     * A rule, weakened.
     *
     * @param rule what it becomes
     * @param expected what the walks find, as a regular expression
     */
    record Mutation(String rule, String expected, CausalRules rules) {
        /** Whether it takes too many walks for a build: {@link CausalWitnessTests} has a script for it. */
        boolean isRare() {
            return rule.equals(NOT_CLOSED);
        }

        @Override
        public String toString() {
            return rule;
        }
    }

    private static final String NOT_CLOSED = "what is forgotten need not be closed";
    private static final String AFTER = ".* after one that it happened before";
    private static final String MISSING = ".* has not handled message .*|.* was always there, and is not given .*";
    private static final String CONFIRMED = ".* is told that message .*";

    private CausalMutations() {}

    static Stream<Mutation> all() {
        return Stream.of(
                new Mutation("what happened before is not waited for", AFTER, new CausalRules() {
                    @Override
                    boolean isMet(long delivered, long number) {
                        return true;
                    }
                }),
                new Mutation("what came twice is taken twice", ".* keeps something .*", new CausalRules() {
                    @Override
                    boolean isKnown(SenderLog log, long number) {
                        return false;
                    }
                }),
                new Mutation(
                        "a restarted process is taken for the one before",
                        ".*The number of handled messages exceeds that of delivered ones.*|.* cannot publish .*|.* there is none of.*|.* has not handled .*|.* that it has handled",
                        new CausalRules() {
                            @Override
                            ProcessId sender(MessageId id) {
                                return new ProcessId(id.sender().nodeId(), 1);
                            }
                        }),
                new Mutation(
                        "a process is forgotten when it is gone, whoever has not handled what",
                        MISSING + "|" + AFTER,
                        new CausalRules() {
                            @Override
                            boolean isOver(SenderLog log, long known) {
                                return true;
                            }
                        }),
                new Mutation("nobody waits for who is not linked", ".* has lost its patience .*", new CausalRules() {
                    @Override
                    boolean isWaitedFor(long silentNanos, long patienceNanos) {
                        return false;
                    }
                }),
                processes(
                        "it says that it has handled what it was only given",
                        CONFIRMED,
                        self -> new KnownProcesses(self) {
                            @Override
                            Progress progress(
                                    SenderLog log,
                                    RemoteProcess to,
                                    List<RemoteProcess> unheard,
                                    boolean allSpeakOfAll) {
                                Progress all = super.progress(log, to, unheard, allSpeakOfAll);
                                return said(all, all.delivered(), all.deliveredAround(), all.deliveredAround());
                            }
                        }),
                processes(
                        "what is handled here counts as handled by all",
                        CONFIRMED + "|" + MISSING,
                        self -> new KnownProcesses(self) {
                            @Override
                            long handledByAll(SenderLog log) {
                                return log.handled();
                            }
                        }),
                processes(
                        "what others have published is forgotten when it is handled here",
                        MISSING + "|" + AFTER,
                        self -> new KnownProcesses(self) {
                            @Override
                            long handledByAll(SenderLog log) {
                                return log == own ? super.handledByAll(log) : log.handled();
                            }
                        }),
                processes("what is given here counts as given to all", CONFIRMED, self -> new KnownProcesses(self) {
                    @Override
                    long deliveredByAll(SenderLog log) {
                        return log.delivered();
                    }
                }),
                processes(NOT_CLOSED, MISSING, self -> new KnownProcesses(self) {
                    @Override
                    boolean speaksOfAll(RemoteProcess remote) {
                        return true;
                    }
                }),
                processes("nobody speaks for others", CONFIRMED, self -> new KnownProcesses(self) {
                    @Override
                    Progress progress(
                            SenderLog log, RemoteProcess to, List<RemoteProcess> unheard, boolean allSpeakOfAll) {
                        Progress all = super.progress(log, to, unheard, allSpeakOfAll);
                        return said(all, all.handled(), all.delivered(), all.handled());
                    }
                }),
                processes(
                        "what is taken over is not ahead of what was given",
                        ".* that it has handled",
                        self -> new KnownProcesses(self) {
                            @Override
                            Map<ProcessId, Long> ahead() {
                                return Map.of();
                            }
                        }));
    }

    private static Progress said(Progress all, long handled, long deliveredAround, long handledAround) {
        return new Progress(
                all.process(), all.presence(), all.known(), all.delivered(), handled, deliveredAround, handledAround);
    }

    private static Mutation processes(String rule, String expected, Function<ProcessId, KnownProcesses> processes) {
        return new Mutation(rule, expected, new CausalRules() {
            @Override
            KnownProcesses processes(ProcessId self) {
                return processes.apply(self);
            }
        });
    }
}
