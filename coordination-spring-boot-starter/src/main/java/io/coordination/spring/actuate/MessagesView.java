package io.coordination.spring.actuate;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessagesStatus;
import io.coordination.causal.MessagesStatus.MemberProgress;
import io.coordination.spring.actuate.MessagesReport.DeadLetterRow;
import io.coordination.spring.actuate.MessagesReport.HeldBackRow;
import io.coordination.spring.actuate.MessagesReport.MemberRow;
import io.coordination.spring.actuate.MessagesReport.SkippedRow;
import io.coordination.spring.actuate.MessagesReport.SubscriberRow;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the messages of this instance. Safe for any thread; asks no other instance. */
public final class MessagesView {

    private final CrossInstanceSynchronizer synchronizer;
    private final @Nullable MessageHistory history;

    /** @param history null if the endpoint, which shows it, is disabled */
    public MessagesView(CrossInstanceSynchronizer synchronizer, @Nullable MessageHistory history) {
        this.synchronizer = synchronizer;
        this.history = history;
    }

    /** @param name of a topic or subscriber; null for all */
    MessagesReport report(@Nullable String name, int most) {
        MessagesStatus status = synchronizer.status();
        List<DeadLetterRow> deadLetters = history == null ? List.of() : history.deadLetters();
        List<SkippedRow> skipped = history == null ? List.of() : history.skipped();
        return new MessagesReport(
                status.process().toString(),
                Words.of(status.state()),
                status.clock().entries(),
                MessagesReport.Now.of(status),
                status.members().stream().map(MemberRow::of).limit(most).toList(),
                status.subscribers().stream()
                        .filter(subscriber -> isNamed(name, subscriber.name(), subscriber.topic()))
                        .map(SubscriberRow::of)
                        .limit(most)
                        .toList(),
                status.heldBack().stream().map(HeldBackRow::of).limit(most).toList(),
                deadLetters.stream()
                        .filter(letter -> isNamed(name, letter.subscriber(), letter.topic()))
                        .limit(most)
                        .toList(),
                skipped.stream().limit(most).toList());
    }

    /** The state, with an explanation. */
    String inWords() {
        MessagesStatus status = synchronizer.status();
        String state = Words.of(status.state());
        return switch (status.state()) {
            case JOINING -> state + ": it looks for a point at which to begin; subscribers are given nothing yet";
            case RESYNCING ->
                state
                        + ": it has missed messages that are no longer kept, and takes over the state of another instance";
            case JOINED -> state + leftBehind(status);
            case NEW, CLOSED -> state;
        };
    }

    private static String leftBehind(MessagesStatus status) {
        String behind = status.members().stream()
                .filter(member -> !member.waitedFor())
                .map(MemberProgress::process)
                .map(Object::toString)
                .collect(Collectors.joining(", "));
        return behind.isEmpty() ? "" : "; went on without " + behind + ", which was silent or behind for too long";
    }

    static boolean isNamed(@Nullable String name, String subscriber, String topic) {
        return name == null || name.equals(subscriber) || name.equals(topic);
    }
}
