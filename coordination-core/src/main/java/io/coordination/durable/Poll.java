package io.coordination.durable;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One exchange of an instance with the keys of a listener.
 *
 * @param held the keys on which the instance works, and which it must not be given again
 * @param renew those of them whose leases are extended
 * @param wanted how many keys it can take
 * @param page how many new messages it sorts into keys, if too few keys are due
 */
record Poll(String owner, List<Release> releases, Set<String> held, List<String> renew, int wanted, int page) {

    /** Other instances may claim a key this long after its claim or renewal. */
    static final Duration LEASE = Duration.ofSeconds(10);

    /**
     * Gives a key back.
     *
     * @param position of the message that is to wait; 0 if none has failed
     * @param attempts how often that message has failed
     */
    record Release(String key, long position, int attempts, Duration pause) {

        static Release of(String key) {
            return new Release(key, 0, 0, Duration.ZERO);
        }
    }

    /** The first messages of a claimed key, and how often the first of them has failed. */
    record Claim(String key, List<LogEntry> messages, int attempts) {}

    /**
     * @param next how soon another poll may find work; null if only a new message brings some
     * @param wasPageTooShort whether the log may have the keys that are missing
     */
    record Result(List<Claim> claims, @Nullable Duration next, boolean wasPageTooShort) {}
}
