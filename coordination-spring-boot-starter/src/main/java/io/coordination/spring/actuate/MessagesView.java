package io.coordination.spring.actuate;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.causal.MessagesStatus.SubscriberProgress;
import io.coordination.spring.actuate.MessagesReport.DeadLetterRow;
import io.coordination.spring.actuate.MessagesReport.HeldBackRow;
import io.coordination.spring.actuate.MessagesReport.MemberRow;
import io.coordination.spring.actuate.MessagesReport.SkippedRow;
import io.coordination.spring.actuate.MessagesReport.SubscriberRow;
import io.coordination.spring.internal.monitoring.ReportText;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the messages of this instance. It is thread-safe and sends no requests. */
public final class MessagesView {

    private final CrossInstanceSynchronizer synchronizer;
    private final @Nullable MessageHistory history;

    /** @param history null if the endpoint that shows the history is disabled */
    public MessagesView(CrossInstanceSynchronizer synchronizer, @Nullable MessageHistory history) {
        this.synchronizer = synchronizer;
        this.history = history;
    }

    /** @param name the name of a topic or subscriber; null for all */
    MessagesReport report(@Nullable String name, int maxRows) {
        MessagesStatus status = synchronizer.status();
        List<DeadLetterRow> deadLetters = history == null ? List.of() : history.deadLetters();
        List<SkippedRow> skipped = history == null ? List.of() : history.skipped();
        return new MessagesReport(
                status.process().toString(),
                ReportText.of(status.state()),
                status.clock().entries(),
                MessagesReport.Now.of(status),
                status.members().stream().map(MemberRow::of).limit(maxRows).toList(),
                status.subscribers().stream()
                        .filter(subscriber -> isNamed(name, subscriber.name(), subscriber.topic()))
                        .map(SubscriberRow::of)
                        .limit(maxRows)
                        .toList(),
                status.heldBack().stream().map(HeldBackRow::of).limit(maxRows).toList(),
                deadLetters.stream()
                        .filter(letter -> isNamed(name, letter.subscriber(), letter.topic()))
                        .limit(maxRows)
                        .toList(),
                skipped.stream().limit(maxRows).toList());
    }

    List<SubscriberProgress> subscribers() {
        return synchronizer.status().subscribers();
    }

    /** Returns the state together with an explanation. */
    String describeState() {
        MessagesStatus status = synchronizer.status();
        String state = ReportText.of(status.state());
        return switch (status.state()) {
            case JOINING -> state + ": it is finding its starting position, and delivers no messages yet";
            case RESYNCING ->
                state
                        + ": it has missed messages that are no longer kept, and is copying the state of another instance";
            case JOINED -> state + describeLaggingMembers(status);
            case NEW, CLOSED -> state;
        };
    }

    private static String describeLaggingMembers(MessagesStatus status) {
        String lagging = status.members().stream()
                .filter(member -> !member.waitedFor())
                .map(MemberProgress::process)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return lagging.isEmpty()
                ? ""
                : "; no longer waits for " + lagging + ", which was unreachable or behind for too long";
    }

    static boolean isNamed(@Nullable String name, String subscriber, String topic) {
        return name == null || name.equals(subscriber) || name.equals(topic);
    }
}
