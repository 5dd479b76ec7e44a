package io.coordination.durable;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One request by an instance to release, renew and claim the keys of a listener.
 *
 * @param heldKeys the keys that the instance is working on, which must not be assigned to it again
 * @param keysToRenew the held keys whose leases are extended
 * @param maxKeys the maximum number of keys to claim
 * @param pageSize the number of new messages to group by key if too few keys are due
 * @param isAlone whether the instance is ready to run a message alone, and claims no other
 */
record Poll(
        String owner,
        List<Release> releases,
        Set<String> heldKeys,
        List<String> keysToRenew,
        int maxKeys,
        int pageSize,
        CrashLimit crashLimit,
        boolean isAlone) {

    /** Other instances may claim a key this long after it was claimed or renewed. */
    static final Duration LEASE = Duration.ofSeconds(10);

    /**
     * A request to release a key.
     *
     * @param position the position of the failed message that must wait for its retry, or 0 if none has failed
     * @param attempts how many times that message has failed
     */
    record Release(String key, long position, int attempts, Duration backoff) {

        static Release of(String key) {
            return new Release(key, 0, 0, Duration.ZERO);
        }
    }

    /** The first messages of a claimed key, and the failures and crashes of the first one. */
    record Claim(String key, List<LogEntry> messages, int attempts, int crashes) {}

    /**
     * The result of a poll.
     *
     * @param nextPollDelay the time until another poll may find work, or null if there is no work until a new message
     *     arrives
     * @param needsLargerPage whether the log may have more keys beyond the page that was read
     * @param hasSuspect whether a message is due that must run alone. The poll has then claimed nothing
     */
    record Result(List<Claim> claims, @Nullable Duration nextPollDelay, boolean needsLargerPage, boolean hasSuspect) {}
}
