package io.coordination.peerjob;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.job.JobStore;
import io.coordination.peer.PeerGroup;
import io.coordination.peerjob.JobMessage.Kind;
import io.coordination.peerjob.JobWire.Bundle;
import io.coordination.peerjob.Proposal.Result;
import io.coordination.runtime.LogText;
import io.coordination.runtime.Stepper;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps jobs in the memory of a majority of the voters. Reads and changes are linearizable as long as a majority is
 * running, is linked, and has copied the jobs after startup. Otherwise, calls fail after 2 s and the latest changes may
 * be lost. All jobs are lost if all voters stop at the same time.
 *
 * <p>Every voter needs this store, even if it has no jobs. The store sends nothing until an instance uses a job.
 *
 * @hidden
 */
@Internal
public final class PeerJobStore implements JobStore {

    static final Destination DESTINATION = new Destination("jobs");

    private final ProcessId self;
    private final PeerGroup group;
    private final Channel channel;
    private final TimeSource time;
    private final Stepper stepper;

    // Guarded by the stepper
    private final Map<String, List<JobMessage>> outgoing = new TreeMap<>();
    private final JobNode node;

    private volatile Voters voters;

    /**
     * Must be created before the channel opens its links.
     *
     * @param canLock whether this process may currently request leases; calls wait until it may. Must not block
     * @param scheduler ends the calls that time out, so it must keep running for as long as the store is in use
     */
    public PeerJobStore(
            ProcessId self,
            PeerGroup group,
            Channel channel,
            BooleanSupplier canLock,
            TimeSource time,
            Scheduler scheduler) {
        this.self = self;
        this.group = group;
        this.channel = channel;
        this.time = time;
        this.voters = currentVoters();
        this.node = new JobNode(
                self,
                voters,
                group.longestGrant(),
                canLock,
                (to, message) -> getOrCreateOutgoingQueue(to).add(message));
        this.stepper = new Stepper(time, scheduler, this::tickAndFlush);
        channel.receive(DESTINATION, this::onMessage);
        channel.watch(this::onMemberChanged);
    }

    @Override
    public boolean isPersistent() {
        return false;
    }

    @Override
    public Rows read(List<String> jobs) {
        Map<String, Row> rows = read(jobs, Kind.READ, StoredJob::row);
        return new Rows(now(), rows);
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        return read(jobs, Kind.READ_HISTORY, StoredJob::history);
    }

    private <T> Map<String, T> read(List<String> jobs, Kind kind, Function<StoredJob, T> part) {
        return await(jobs.stream().distinct().map(job -> new Proposal(job, kind, null))).stream()
                .map(Result::job)
                .filter(job -> job.row().version() != 0)
                .collect(Collectors.toMap(StoredJob::name, part));
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        changes.forEach(change -> requireAtMost(
                JobWire.MAX_STATE_LENGTH, "state", change.job(), change.next().state()));
        return await(changes.stream().map(change -> new Proposal(change.job(), Kind.READ, change))).stream()
                .filter(Result::isWritten)
                .map(result -> result.job().name())
                .collect(Collectors.toSet());
    }

    private List<Result> await(Stream<Proposal> requests) {
        List<Proposal> proposals = requests.toList();
        proposals.forEach(proposal -> requireSendable(proposal.name));
        submit(proposals);
        try {
            return proposals.stream().map(proposal -> proposal.result.join()).toList();
        } catch (CompletionException failure) {
            proposals.forEach(proposal -> proposal.result.cancel(false));
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /** Submits the proposals without blocking. */
    void submit(List<Proposal> proposals) {
        stepper.act(now -> proposals.forEach(proposal -> node.submit(proposal, now)));
    }

    private static void requireSendable(String job) {
        requireAtMost(JobWire.MAX_NAME_LENGTH, "name", job, job);
        if (job.isEmpty() || !StandardCharsets.UTF_8.newEncoder().canEncode(job)) {
            throw new IllegalArgumentException(
                    "The name of a job must not be empty or contain unpaired surrogates: \"" + LogText.of(job) + "\"");
        }
    }

    private static void requireAtMost(int maxLength, String part, String job, String text) {
        if (text.length() > maxLength) {
            throw new IllegalArgumentException("The " + part + " of the job \"" + LogText.of(job)
                    + "\" must have at most " + maxLength + " characters, but has " + text.length() + ".");
        }
    }

    @Override
    public @Nullable String warning() {
        Voters snapshot = voters;
        return snapshot.needsVotersWithoutStore()
                ? "The voters " + snapshot.withoutStore()
                        + " keep no jobs, and the remaining voters are not a majority."
                        + " A tick may run twice, and the history may be lost."
                        + " Give all voters the starter's JobStore, and keep a minimumHold until then."
                : null;
    }

    /** Returns the median of the linked voters' clocks, so that all instances follow the same clock. */
    Instant now() {
        List<Duration> offsets = new ArrayList<>();
        for (Member member : channel.members()) {
            Duration offset = member.clockDifference();
            Duration roundTrip = member.roundTrip();
            if (group.voters().contains(member.node()) && offset != null && roundTrip != null) {
                // A slow ping explains a difference of up to half its round trip
                offsets.add(offset.abs().compareTo(roundTrip.dividedBy(2)) > 0 ? offset : Duration.ZERO);
            }
        }
        if (offsets.isEmpty() || group.voters().contains(self.nodeId())) {
            offsets.add(Duration.ZERO);
        }
        offsets.sort(null);
        return Instant.EPOCH.plus(time.micros(), ChronoUnit.MICROS).plus(offsets.get((offsets.size() - 1) / 2));
    }

    private void onMemberChanged(MemberChange change) {
        String voter = change.now().node();
        if (!group.voters().contains(voter)) {
            return;
        }
        Voters snapshot = currentVoters();
        voters = snapshot;
        stepper.act(now -> {
            node.updateVoters(snapshot);
            if (node.isInUse()
                    && change.linked() != null
                    && snapshot.reachable().contains(voter)) {
                // A voter that has no jobs of its own starts copying when it receives its first message bundle, even an
                // empty one
                getOrCreateOutgoingQueue(voter);
            }
        });
    }

    private Voters currentVoters() {
        // Check both before and after listing the members, so that a link that opens or closes in between does not
        // appear to lack the store
        Set<String> receivers =
                group.voters().stream().filter(this::hasJobStore).collect(Collectors.toSet());
        Set<String> reachable = new TreeSet<>(Set.of(self.nodeId()));
        Set<String> withoutStore = new TreeSet<>();
        for (Member member : channel.members()) {
            if (member.linked() != null) {
                boolean hasJobStore = receivers.contains(member.node()) || hasJobStore(member.node());
                (hasJobStore ? reachable : withoutStore).add(member.node());
            }
        }
        reachable.retainAll(group.voters());
        withoutStore.retainAll(group.voters());
        return new Voters(self.nodeId(), group.voters(), reachable, withoutStore);
    }

    private boolean hasJobStore(String voter) {
        return channel.hasReceiver(voter, DESTINATION);
    }

    private void onMessage(ProcessId from, Body body) throws MalformedMessageException {
        Bundle bundle = JobWire.read(body);
        stepper.act(now -> node.onReceived(from, bundle, time.now()));
    }

    private List<JobMessage> getOrCreateOutgoingQueue(String to) {
        return outgoing.computeIfAbsent(to, key -> new ArrayList<>());
    }

    /**
     * Runs the due timers, then sends the pending messages, batched by recipient. Returns when the next tick is due.
     */
    private long tickAndFlush(long now) {
        long due = node.tick(now);
        outgoing.forEach((to, messages) -> {
            Bundle bundle = new Bundle(new HashMap<>(node.incarnations), messages);
            stepper.afterwards(() -> send(to, bundle));
        });
        outgoing.clear();
        return due;
    }

    private void send(String to, Bundle bundle) {
        if (to.equals(self.nodeId())) {
            stepper.act(now -> node.onReceived(self, bundle, time.now()));
        } else {
            JobWire.write(bundle).forEach(body -> channel.send(to, Lane.DATA, DESTINATION, body));
        }
    }
}
