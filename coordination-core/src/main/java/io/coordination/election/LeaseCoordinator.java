package io.coordination.election;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.election.internal.LeaderCalls;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Observers;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An {@link InstanceCoordinator} that implements leadership with the leases of a lock manager. */
final class LeaseCoordinator implements InstanceCoordinator, LeaderCalls {

    /** How long {@link #close} waits beyond the longest stop timeout of the groups. */
    private static final Duration CLOSE_GRACE_PERIOD = Duration.ofSeconds(2);

    private final @Nullable Channel channel;
    private final Stepper stepper;
    private final LeadershipListeners listeners;
    private final SortedMap<String, GroupMember> groups = new ConcurrentSkipListMap<>();
    private final BiFunction<String, GroupSettings, GroupMember> memberFactory;
    private volatile Consumer<String> beforeJoin = group -> {};
    private volatile Consumer<String> afterJoin = group -> {};

    // Accessed only within a step of the state machine
    private boolean isStarted;
    private boolean isPaused;
    private boolean isClosed;

    LeaseCoordinator(
            Participant participant,
            Map<String, GroupSettings> settingsByGroup,
            @Nullable Scheduler sharedScheduler,
            Executor callbacks,
            List<ElectionObserver> customObservers) {
        channel = participant.channel();
        stepper = new Stepper(participant.time(), sharedScheduler, this::tickGroups);
        listeners = new LeadershipListeners(callbacks);
        List<ElectionObserver> allObservers = new ArrayList<>(customObservers);
        allObservers.add(listeners);
        Observers<ElectionObserver> observers = new Observers<>(allObservers);
        memberFactory = (name, settings) -> new GroupMember(name, settings, participant, stepper, listeners, observers);
        settingsByGroup.forEach((name, settings) -> groups.put(name, memberFactory.apply(name, settings)));
        if (channel != null) {
            channel.receive(GroupMember.ELECTION_DESTINATION, this::onMessage);
            channel.watch(change -> onLinksChanged(change.unlinked(), change.linked()));
        }
    }

    private long tickGroups(long now) {
        long nextDeadline = Alarm.NEVER;
        for (GroupMember member : groups.values()) {
            nextDeadline = isStarted ? Math.min(nextDeadline, member.tick(now)) : nextDeadline;
        }
        return nextDeadline;
    }

    private GroupMember requireGroup(String group) {
        GroupMember member = groups.get(Objects.requireNonNull(group, "group"));
        if (member == null) {
            throw new IllegalArgumentException("This instance does not belong to a group named \"" + group + "\""
                    + (groups.isEmpty() ? "" : "; its groups are " + groups.keySet())
                    + ". Call InstanceCoordinator.join first, or correct the name.");
        }
        return member;
    }

    // ---- Leadership

    @Override
    public Optional<Leadership> leadership(String group) {
        return Optional.<Leadership>ofNullable(requireGroup(group).term()).filter(Leadership::isHeld);
    }

    @Override
    public GroupStatus status(String group) {
        return stepper.take(requireGroup(group)::status);
    }

    @Override
    public List<GroupStatus> groups() {
        return stepper.take(now ->
                groups.values().stream().map(member -> member.status(now)).toList());
    }

    @Override
    public <T extends @Nullable Object, X extends Exception> T callAsLeader(String group, LeaderBody<T, X> body)
            throws InterruptedException, X {
        return callAsLeader(group, Leadership::lease, body);
    }

    @SuppressWarnings("try") // The LeaseFrame is not referenced in the try block
    @Override
    public <T extends @Nullable Object, X extends Exception> T callAsLeader(
            String group, Function<Leadership, Lease> lease, LeaderBody<T, X> body) throws InterruptedException, X {
        RunningBody running = new RunningBody();
        LeaderWork work = new LeaderWork(running::interrupt, running::isExiting);
        LeaderTerm term = enter(group, work);
        try (LeaseFrame frame = lease.apply(term).enter()) {
            return body.run(term);
        } finally {
            running.leave();
            stepper.act(now -> term.runningWork.remove(work));
        }
    }

    @Override
    public Leadership leadUntil(String group, CompletionStage<?> end, Runnable stop) {
        LeaderWork work = new LeaderWork(stop, () -> false);
        LeaderTerm term = enter(group, work);
        Object unused = end.whenComplete((value, failure) -> stepper.act(now -> term.runningWork.remove(work)));
        return term;
    }

    private LeaderTerm enter(String group, LeaderWork work) {
        GroupMember member = requireGroup(group);
        LeaderTerm term = member.term();
        if (term == null || !stepper.take(now -> member.tryEnter(term, work))) {
            Leader leader = status(group).leader();
            throw new NotLeaderException(
                    group,
                    "This instance does not lead \"" + group + "\""
                            + (leader == null ? ", and the group has no leader." : ": " + leader.process() + " does."));
        }
        return term;
    }

    @Override
    public CompletionStage<@Nullable Void> stepDown(String group) {
        GroupMember member = requireGroup(group);
        return stepper.take(now -> {
            member.at(now).stepDown(null, "it was asked to step down");
            return member.termEndFuture();
        });
    }

    @Override
    public CompletionStage<@Nullable Void> handOver(String group, String node) {
        GroupMember member = requireGroup(group);
        return stepper.take(now -> {
            if (member.at(now).phase != Phase.LEADER) {
                throw new NotLeaderException(
                        group, "This instance does not lead \"" + group + "\", and cannot hand it over.");
            }
            ProcessId successor = member.at(now).view.findCandidate(node);
            if (successor == null) {
                throw new IllegalArgumentException("\"" + node + "\" cannot take over \"" + group
                        + "\": it is not linked to this instance, or is not a candidate.");
            }
            member.at(now).stepDown(successor, "it was asked to hand over to " + successor);
            return member.termEndFuture();
        });
    }

    @Override
    public Subscription watch(LeadershipListener listener) {
        Objects.requireNonNull(listener, "listener");
        return stepper.take(now -> {
            LeadershipListeners.Registration registration = listeners.add(listener);
            groups.values().forEach(member -> member.notifyCurrentState(registration, now));
            return () -> listeners.registrations.remove(registration);
        });
    }

    // ---- Lifecycle

    @Override
    public void start() {
        List<Member> members = channel == null ? List.of() : channel.members();
        stepper.act(now -> {
            if (isPaused && !isClosed) {
                isPaused = false;
                groups.values().forEach(member -> member.at(now).rejoin());
            } else if (!isStarted && !isClosed) {
                isStarted = true;
                start(groups.values(), members, now);
            }
        });
    }

    private void start(Collection<GroupMember> starting, List<Member> members, long now) {
        boolean knowsAllMembers = channel == null || channel.discovers();
        starting.forEach(member -> member.at(now).start(knowsAllMembers, !members.isEmpty()));
        members.stream()
                .map(Member::linked)
                .filter(Objects::nonNull)
                .forEach(process -> starting.forEach(member -> member.at(now).onLinked(process)));
    }

    @Override
    public void aroundJoin(Consumer<String> before, Consumer<String> after) {
        beforeJoin = before;
        afterJoin = after;
    }

    @Override
    public void join(String group) {
        if (!groups.containsKey(GroupSettings.requireName(group))) {
            beforeJoin.accept(group);
            if (add(group)) {
                afterJoin.accept(group);
            }
        }
    }

    private boolean add(String group) {
        List<Member> members = channel == null ? List.of() : channel.members();
        return stepper.take(now -> {
            if (isClosed || groups.containsKey(group)) {
                return false;
            }
            GroupSettings.requireRoomFor(group, groups.size());
            GroupMember member = memberFactory.apply(group, GroupSettings.defaults());
            groups.put(group, member);
            if (isStarted) {
                start(List.of(member), members, now);
            }
            if (isPaused) {
                member.at(now).leave();
            }
            return true;
        });
    }

    @Override
    public CompletionStage<@Nullable Void> pause() {
        return stepper.take(now -> {
            isPaused = isStarted;
            return leave("this instance is pausing", now);
        });
    }

    @Override
    public void withdrawCandidacy() {
        stepper.act(now -> groups.values().forEach(member -> member.at(now).leave()));
    }

    private CompletableFuture<@Nullable Void> leave(String reason, long now) {
        return CompletableFuture.allOf(groups.values().stream()
                .map(member -> {
                    member.at(now).leave();
                    member.at(now).stepDown(null, reason);
                    return member.termEndFuture();
                })
                .toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public CompletionStage<@Nullable Void> shutDown() {
        CompletableFuture<@Nullable Void> end = stepper.take(now -> {
            isClosed = true;
            return leave("this instance is shutting down", now);
        });
        return end.whenComplete((done, failure) -> stepper.close());
    }

    @Override
    public void close() {
        Duration stopWithin = groups().stream()
                .map(group -> group.settings().stopWithin())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        try {
            shutDown()
                    .toCompletableFuture()
                    .get(stopWithin.plus(CLOSE_GRACE_PERIOD).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        } catch (ExecutionException | TimeoutException failure) {
            // Unfinished work has already been reported, and its leases will expire
            stepper.close();
        }
    }

    // ---- Channel events

    void onMessage(ProcessId from, Body body) throws MalformedMessageException {
        ElectionWire.Envelope envelope = ElectionWire.read(from, body);
        GroupMember member = groups.get(envelope.group());
        if (member != null) {
            stepper.act(now -> {
                if (isStarted) {
                    member.at(now).onMessage(from, envelope.message());
                }
            });
        }
    }

    void onLinksChanged(@Nullable ProcessId unlinked, @Nullable ProcessId linked) {
        stepper.act(now -> groups.values().forEach(member -> {
            if (isStarted && unlinked != null) {
                member.at(now).onUnlinked(unlinked);
            }
            if (isStarted && linked != null) {
                member.at(now).onLinked(linked);
            }
        }));
    }
}
