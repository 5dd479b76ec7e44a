package io.coordination.durable;

import io.coordination.causal.SubscriberOptions;
import io.coordination.durable.Poll.Claim;
import io.coordination.durable.Poll.Release;
import io.coordination.time.Alarm;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to poll for message keys and which message to handle next, for a once-per-application listener on one
 * instance. A pure state machine.
 *
 * <p>The next message of a key starts only after this instance has committed the previous one. After any other outcome,
 * the key is released and its messages are read again. The order is therefore preserved even if two instances work on
 * the same key.
 */
final class Dispatcher {

    private static final long LEASE_NANOS = Poll.LEASE.toNanos();

    /** No message is started during this final part of a lease. */
    private static final long LEASE_MARGIN_NANOS = LEASE_NANOS / 5;

    private static final long RENEW_AFTER_NANOS = LEASE_NANOS / 4;

    /**
     * A key is released after this time, so that slow messages do not delay other messages that an idle instance could
     * handle.
     */
    private static final long TIME_SLICE_NANOS = Duration.ofSeconds(1).toNanos();

    /** The instance prefetches as many keys as it has finished processing within this sliding window. */
    private static final long PREFETCH_WINDOW_NANOS = Duration.ofMillis(100).toNanos();

    private static final long RETRY_AFTER_NANOS = Duration.ofMillis(250).toNanos();
    /** How long after its pause a message that this instance cannot read is due for the other instances alone. */
    private static final long HEAD_START_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int MAX_PREFETCH = 128;
    static final int MIN_PAGE_SIZE = 8;
    private static final int MAX_PAGE_SIZE = 256;

    /** A call of the listener, with the number of instances that have crashed during earlier calls for its message. */
    record Call(String key, LogEntry entry, int attempt, int crashes) {}

    /** The steps by which a message that may crash this instance gets to {@linkplain CrashLimit run alone}. */
    private enum Isolation {
        NONE,
        /** No keys are claimed until the running calls have ended, and no other listener runs a message alone. */
        WANTED,
        GRANTED,
        /** The message is being claimed, or is running. */
        IN_USE
    }

    enum Outcome {
        /** This instance has handled the message, or stored it as a dead letter. */
        DONE,
        /** Another instance has handled the message. */
        LOST,
        FAILED,
        /** The database did not respond. This does not count as an attempt. */
        UNAVAILABLE
    }

    private final String owner;
    private final SubscriberOptions options;
    final CrashLimit crashLimit;
    private final Deque<ClaimedKey> waiting = new ArrayDeque<>();
    private final Map<String, ClaimedKey> running = new LinkedHashMap<>();
    private final List<Release> releases = new ArrayList<>();

    /** The time until which this instance does not claim each of these keys. */
    private final Map<String, Long> keysLeftToOthers = new HashMap<>();

    private @Nullable Poll pollInFlight;
    private long polledAt;
    private long earliestPollAt = Long.MIN_VALUE;
    private long workAvailableAt = Alarm.NEVER;
    private long releaseDeadline = Alarm.NEVER;
    private int pageSize = MIN_PAGE_SIZE;
    private boolean isStopped;
    private boolean isPaused;
    private Isolation isolation = Isolation.NONE;

    private long windowEnd = Long.MIN_VALUE;
    private int finishedInWindow;
    private int finishedInPreviousWindow;

    Dispatcher(String owner, SubscriberOptions options) {
        this.owner = owner;
        this.options = options;
        this.crashLimit = new CrashLimit(options.attempts());
    }

    /** Signals that there may be new messages or claimable keys. */
    void wake(long now) {
        workAvailableAt = Math.min(workAvailableAt, now);
    }

    /**
     * Returns the next call to start, or null if there is none. The caller must report its outcome with
     * {@link #onCallEnded}.
     */
    @Nullable
    Call nextCall(long now) {
        for (Iterator<ClaimedKey> iterator = waiting.iterator(); iterator.hasNext(); ) {
            ClaimedKey claimedKey = iterator.next();
            if (isPaused || isStopped || now >= claimedKey.startDeadline) {
                iterator.remove();
                release(Release.of(claimedKey.key), now);
            }
        }
        if (isolation != Isolation.NONE && (isPaused || isStopped || isolation == Isolation.IN_USE) && isIdle()) {
            isolation = Isolation.NONE;
        }
        ClaimedKey next = running.size() < options.concurrency() ? waiting.poll() : null;
        if (next == null) {
            return null;
        }
        running.put(next.key, next);
        return new Call(next.key, next.messages.remove(), next.attempts + 1, next.crashes);
    }

    void onCallEnded(Call call, Outcome outcome, long now) {
        ClaimedKey claimedKey = Objects.requireNonNull(running.remove(call.key()));
        long position = call.entry().position();
        if (outcome == Outcome.DONE && !claimedKey.messages.isEmpty()) {
            claimedKey.attempts = 0;
            claimedKey.crashes = 0;
            waiting.add(claimedKey);
            return;
        }
        Release release = switch (outcome) {
            case DONE, LOST -> Release.of(claimedKey.key);
            case FAILED -> new Release(claimedKey.key, position, call.attempt(), options.pauseAfter(call.attempt()));
            case UNAVAILABLE -> new Release(claimedKey.key, position, claimedKey.attempts, Duration.ofSeconds(1));
        };
        release(release, now);
        advanceWindow(now);
        finishedInWindow++;
    }

    /**
     * Ends a call whose message this instance cannot read. That is not an attempt. Other instances find the key by
     * polling, so this instance does not compete for it at first.
     */
    void onUnreadable(Call call, Duration pause, long now) {
        ClaimedKey claimedKey = Objects.requireNonNull(running.remove(call.key()));
        keysLeftToOthers.put(claimedKey.key, now + pause.toNanos() + HEAD_START_NANOS);
        release(new Release(claimedKey.key, call.entry().position(), claimedKey.attempts, pause), now);
    }

    private void release(Release release, long now) {
        releases.add(release);
        releaseDeadline = Math.min(releaseDeadline, isStopped ? now : now + PREFETCH_WINDOW_NANOS);
        wake(now);
    }

    /**
     * Returns the next poll to send, or null if none is due. The caller must then call {@link #onPollCompleted} or
     * {@link #onPollFailed}.
     */
    @Nullable
    Poll nextPoll(long now) {
        advanceWindow(now);
        if (nextPollAt() > now) {
            return null;
        }
        Set<String> heldKeys = new HashSet<>(running.keySet());
        waiting.forEach(claimed -> heldKeys.add(claimed.key));
        keysLeftToOthers.values().removeIf(until -> until <= now);
        heldKeys.addAll(keysLeftToOthers.keySet());
        List<String> keysToRenew = running.values().stream()
                .filter(claimed -> claimed.renewAt <= now)
                .map(claimed -> claimed.key)
                .toList();
        int keysToClaim = keysToClaim();
        boolean isAlone = isolation == Isolation.GRANTED;
        int messagesToRead = keysToClaim == 0 || isAlone ? 0 : Math.min(MAX_PAGE_SIZE, Math.max(pageSize, keysToClaim));
        pollInFlight = new Poll(
                owner, List.copyOf(releases), heldKeys, keysToRenew, keysToClaim, messagesToRead, crashLimit, isAlone);
        isolation = isAlone ? Isolation.IN_USE : isolation;
        polledAt = now;
        releases.clear();
        releaseDeadline = Alarm.NEVER;
        workAvailableAt = Alarm.NEVER;
        return pollInFlight;
    }

    /** Like {@link #nextPoll}, for new messages that are about to appear. Returns null if any work is in progress. */
    @Nullable
    Poll nextPollIfIdle(long now) {
        if (!isIdle() || isolation != Isolation.NONE || keysToClaim() == 0 || earliestPollAt > now) {
            return null;
        }
        wake(now);
        return nextPoll(now);
    }

    void onPollCompleted(Poll.Result result, long now) {
        Poll poll = Objects.requireNonNull(pollInFlight);
        pollInFlight = null;
        running.values().stream()
                .filter(claimedKey -> poll.keysToRenew().contains(claimedKey.key))
                .forEach(claimedKey -> claimedKey.renewAt = polledAt + RENEW_AFTER_NANOS);
        for (Claim claim : result.claims()) {
            if (claim.messages().isEmpty()) {
                release(Release.of(claim.key()), now);
            } else {
                // Measure the lease from the moment just before the poll was sent
                waiting.add(new ClaimedKey(
                        claim,
                        Math.min(now + TIME_SLICE_NANOS, polledAt + LEASE_NANOS - LEASE_MARGIN_NANOS),
                        polledAt + RENEW_AFTER_NANOS));
            }
        }
        if (result.hasSuspect()) {
            isolation = Isolation.WANTED;
        }
        pageSize = result.needsLargerPage() ? Math.min(MAX_PAGE_SIZE, poll.pageSize() * 2) : MIN_PAGE_SIZE;
        if (result.nextPollDelay() != null) {
            workAvailableAt =
                    Math.min(workAvailableAt, now + result.nextPollDelay().toNanos());
        }
    }

    /** Records that the poll has failed. Any keys that it has claimed become free again when their leases expire. */
    void onPollFailed(long now) {
        Poll poll = Objects.requireNonNull(pollInFlight);
        pollInFlight = null;
        earliestPollAt = now + RETRY_AFTER_NANOS;
        if (isStopped) {
            releases.clear();
            releaseDeadline = Alarm.NEVER;
        } else {
            poll.releases().forEach(release -> release(release, now));
            wake(now);
        }
    }

    boolean isReadyToRunAlone() {
        return isolation == Isolation.WANTED && isIdle();
    }

    /** Called once no other listener of this instance runs a message alone. */
    void runAlone(long now) {
        isolation = Isolation.GRANTED;
        wake(now);
    }

    boolean isRunningAlone() {
        return isolation == Isolation.GRANTED || isolation == Isolation.IN_USE;
    }

    private boolean isIdle() {
        return running.isEmpty() && waiting.isEmpty() && pollInFlight == null;
    }

    /** While an operator has paused the listener, no call starts, and no key is claimed. */
    void setPaused(boolean value) {
        isPaused = value;
    }

    /** Stops starting new calls, and releases all keys. */
    void stop(long now) {
        isStopped = true;
        releaseDeadline = releases.isEmpty() ? Alarm.NEVER : now;
    }

    /** Resumes after {@link #stop}. */
    void resume() {
        isStopped = false;
    }

    boolean isFinished() {
        return isStopped && isIdle() && releases.isEmpty();
    }

    /** Returns the time at which {@link #nextCall} or {@link #nextPoll} next has work to do if no event occurs. */
    long nextDueAt() {
        return waiting.stream()
                .mapToLong(claimedKey -> claimedKey.startDeadline)
                .reduce(nextPollAt(), Math::min);
    }

    int waiting() {
        return Stream.concat(waiting.stream(), running.values().stream())
                .mapToInt(claimedKey -> claimedKey.messages.size())
                .sum();
    }

    int running() {
        return running.size();
    }

    int highestAttempt() {
        return running.values().stream()
                .mapToInt(claimedKey -> claimedKey.attempts + 1)
                .max()
                .orElse(0);
    }

    private long nextPollAt() {
        if (pollInFlight != null) {
            return Alarm.NEVER;
        }
        boolean needsWork = keysToClaim() > 0 && waiting.size() <= prefetchCount() / 2;
        long earliest = Math.min(releaseDeadline, needsWork ? workAvailableAt : Alarm.NEVER);
        for (ClaimedKey claimedKey : running.values()) {
            earliest = Math.min(earliest, claimedKey.renewAt);
        }
        return Math.max(earliest, earliestPollAt);
    }

    private int keysToClaim() {
        if (isStopped || isPaused || isolation == Isolation.WANTED || isolation == Isolation.IN_USE) {
            return 0;
        }
        return Math.max(0, options.concurrency() + prefetchCount() - running.size() - waiting.size());
    }

    private int prefetchCount() {
        return Math.min(MAX_PREFETCH, Math.max(finishedInWindow, finishedInPreviousWindow));
    }

    private void advanceWindow(long now) {
        if (now >= windowEnd) {
            finishedInPreviousWindow = now - PREFETCH_WINDOW_NANOS < windowEnd ? finishedInWindow : 0;
            finishedInWindow = 0;
            windowEnd = now + PREFETCH_WINDOW_NANOS;
        }
    }

    /** A key that this instance has claimed. */
    private static final class ClaimedKey {

        final String key;
        final Deque<LogEntry> messages;

        /** No further message is started after this time. */
        final long startDeadline;

        long renewAt;
        int attempts;
        int crashes;

        ClaimedKey(Claim claim, long startDeadline, long renewAt) {
            this.key = claim.key();
            this.messages = new ArrayDeque<>(claim.messages());
            this.attempts = claim.attempts();
            this.crashes = claim.crashes();
            this.startDeadline = startDeadline;
            this.renewAt = renewAt;
        }
    }
}
