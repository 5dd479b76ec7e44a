package io.coordination.spring.websocket;

import io.coordination.ProcessId;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Member;
import io.coordination.channel.PeerChannel;
import io.coordination.runtime.SanitizingLogger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;

/** Blocks the threads of a new instance until it has the subscriptions of the others. All threads share one deadline. */
final class SubscriptionWait {
    private static final Logger log = SanitizingLogger.named("io.coordination.websocket");

    /** An instance that names its receivers names this one. Release 0.2 names none. */
    private static final Destination MESSAGES = new Destination("messages");

    private final Channel channel;
    private final Predicate<ProcessId> hasSubscriptionsOf;
    private final Duration timeout;
    private final AtomicBoolean isWaiting = new AtomicBoolean();
    private volatile long deadline;

    SubscriptionWait(Channel channel, Predicate<ProcessId> hasSubscriptionsOf, Duration timeout) {
        this.channel = channel;
        this.hasSubscriptionsOf = hasSubscriptionsOf;
        this.timeout = timeout;
    }

    void begin() {
        deadline = System.nanoTime() + timeout.toNanos();
        isWaiting.set(true);
    }

    /** Returns at once before {@link #begin}, and after the wait has ended for any thread. */
    void await() {
        if (!isWaiting.get()) {
            return;
        }
        if (Polling.until(deadline, () -> !isWaiting.get() || isComplete())) {
            isWaiting.set(false);
        } else if (!Thread.currentThread().isInterrupted() && isWaiting.getAndSet(false)) {
            List<String> missing = channel.members().stream()
                    .filter(this::isMissing)
                    .map(Member::node)
                    .toList();
            log.warn(
                    "This instance has not received the subscriptions of {} within {} s. It starts now, and its frames reach their browsers only after it has. If these instances run, see /actuator/coordination for their links.",
                    missing.isEmpty() ? "the other instances" : missing,
                    timeout.toSeconds());
        }
    }

    private boolean isComplete() {
        // Read first: a link that opens in between is then among the members
        boolean expectsLinks = channel instanceof PeerChannel links && links.expectsLinks();
        List<Member> members = channel.members();
        if (!expectsLinks) {
            return members.stream().filter(member -> member.linked() != null).noneMatch(this::isMissing);
        }
        // A copy has no members before it has read the registry
        return !members.isEmpty() && members.stream().noneMatch(this::isMissing);
    }

    private boolean isMissing(Member member) {
        ProcessId linked = member.linked();
        return linked == null || !hasSubscriptionsOf.test(linked) && maySpanItsBroker(member.node());
    }

    private boolean maySpanItsBroker(String node) {
        return !channel.hasReceiver(node, MESSAGES) || channel.hasReceiver(node, Subscriptions.DESTINATION);
    }
}
