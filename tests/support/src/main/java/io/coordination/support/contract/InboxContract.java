package io.coordination.support.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link Inbox} must pass. */
@Timeout(120)
public abstract class InboxContract {

    private static final String SUBSCRIBER = "board";
    private static final ProcessId SENDER = new ProcessId("box-b", 17);

    /** {@return a new inbox for a process with the given node id} No node id has records when a test begins. */
    protected abstract Inbox inbox(String node);

    /** Stores a number in the calling thread's transaction, as a handler would. */
    protected abstract void sell(long number);

    /** {@return the numbers that this test has committed, in order} */
    protected abstract List<Long> sales();

    private boolean handle(Inbox inbox, long number) {
        return handle(inbox, SUBSCRIBER, new MessageId(SENDER, number));
    }

    private boolean handle(Inbox inbox, String subscriber, MessageId message) {
        try {
            return inbox.handleOnce(subscriber, message, () -> sell(message.number()));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void duplicateMessagesAreHandledOnce() {
        Inbox inbox = inbox("a");

        assertThat(Stream.of(1, 1, 3, 1, 2).map(number -> handle(inbox, number)))
                .containsExactly(true, false, true, false, false);

        assertThat(sales()).containsExactly(1L, 3L);
    }

    @Test
    void restartedProcessContinuesFromLastMessage() {
        assertThat(handle(inbox("a"), 5)).isTrue();

        Inbox afterRestart = inbox("a");

        assertThat(handle(afterRestart, 5)).isFalse();
        assertThat(handle(afterRestart, 6)).isTrue();
        assertThat(sales()).containsExactly(5L, 6L);
    }

    @Test
    void failingHandlerRollsBackItsChangesAndTheRecord() {
        Inbox inbox = inbox("a");
        for (Exception failure : List.of(new IOException(), new IllegalStateException())) {
            assertThatThrownBy(() -> inbox.handleOnce(SUBSCRIBER, new MessageId(SENDER, 1), () -> {
                        sell(1);
                        throw failure;
                    }))
                    .isSameAs(failure);
        }

        assertThat(sales()).isEmpty();
        assertThat(handle(inbox, 1)).isTrue();
        assertThat(sales()).containsExactly(1L);
    }

    @Test
    void recordsAreSeparatePerSubscriberReceiverAndSender() {
        Inbox inbox = inbox("a");
        assertThat(handle(inbox, 9)).isTrue();

        assertThat(handle(inbox, "mailer", new MessageId(SENDER, 1))).isTrue();
        assertThat(handle(inbox("b"), 1)).isTrue();
        assertThat(handle(inbox, SUBSCRIBER, new MessageId(new ProcessId("box-b", 18), 1)))
                .isTrue();
        assertThat(handle(inbox, SUBSCRIBER, new MessageId(new ProcessId("box-c", 17), 1)))
                .isTrue();
    }

    @Test
    void concurrentProcessesHandleEachMessageOnce() {
        Inbox earlier = inbox("a");
        Inbox later = inbox("a");

        List<Boolean> results =
                OtherThreads.race(10, round -> handle(earlier, round + 1), round -> handle(later, round + 1));

        assertThat(results).filteredOn(Boolean::booleanValue).hasSize(10);
        assertThat(sales()).isEqualTo(LongStream.rangeClosed(1, 10).boxed().toList());
    }

    @Test
    void forgetDeletesTheSendersRecord() {
        Inbox inbox = inbox("a");
        ProcessId other = new ProcessId("box-b", 18);
        assertThat(handle(inbox, 1)).isTrue();
        assertThat(handle(inbox, SUBSCRIBER, new MessageId(other, 1))).isTrue();
        assertThat(handle(inbox("b"), 1)).isTrue();

        inbox.forget(SENDER);

        assertThat(inbox.senders()).containsExactly(other);
        assertThat(inbox("b").senders()).containsExactly(SENDER);
        assertThat(handle(inbox, 1)).isTrue();
    }
}
