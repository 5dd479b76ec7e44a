package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.PeerChannel;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;

/**
 * Blocks the threads of a new instance until it has received the subscriptions of the other instances. All threads
 * share one deadline.
 */
final class SubscriptionBarrier {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");

    private final Channel channel;
    private final Predicate<ProcessId> hasReceivedSubscriptions;
    private final Duration timeout;
    private final AtomicBoolean isWaiting = new AtomicBoolean();
    private volatile long deadline;

    SubscriptionBarrier(Channel channel, Predicate<ProcessId> hasReceivedSubscriptions, Duration timeout) {
        this.channel = channel;
        this.hasReceivedSubscriptions = hasReceivedSubscriptions;
        this.timeout = timeout;
    }

    void begin() {
        deadline = System.nanoTime() + timeout.toNanos();
        isWaiting.set(true);
    }

    /**
     * Waits for the subscriptions. Does not block if {@link #begin} has not been called yet, or if the wait has already
     * ended for any thread.
     */
    void await() {
        if (!isWaiting.get()) {
            return;
        }
        if (Polling.awaitCondition(deadline, () -> !isWaiting.get() || isComplete())) {
            isWaiting.set(false);
        } else if (!Thread.currentThread().isInterrupted() && isWaiting.getAndSet(false)) {
            List<String> missing = channel.members().stream()
                    .filter(this::isMissing)
                    .map(Member::node)
                    .toList();
            log.warn(
                    "This instance has not received the subscriptions of {} within {} s."
                            + " It is starting anyway, but its frames will not reach their browsers until the"
                            + " subscriptions arrive. If these instances are running, check their links at"
                            + " /actuator/coordination.",
                    missing.isEmpty() ? "the other instances" : missing,
                    timeout.toSeconds());
        }
    }

    private boolean isComplete() {
        // Read this flag before the members, so that they include a link that opens between the two reads
        boolean expectsLinks = channel instanceof PeerChannel links && links.expectsLinks();
        List<Member> members = channel.members();
        if (!expectsLinks) {
            return members.stream().filter(member -> member.linked() != null).noneMatch(this::isMissing);
        }
        // With discovery, there are no members until the registry has been read
        return !members.isEmpty() && members.stream().noneMatch(this::isMissing);
    }

    private boolean isMissing(Member member) {
        ProcessId linked = member.linked();
        return linked == null
                || !hasReceivedSubscriptions.test(linked)
                        && channel.hasReceiver(member.node(), Subscriptions.DESTINATION);
    }
}
