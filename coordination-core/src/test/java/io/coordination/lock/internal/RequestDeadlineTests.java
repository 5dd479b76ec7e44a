package io.coordination.lock.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RequestDeadlineTests {

    private static final long SECOND = 1_000_000;
    private static final ProcessId PROCESS = new ProcessId("a", 1);
    private static final LeaseRequest SENT_AT_100 = new LeaseRequest(
            Resource.named("seat"),
            new Ticket(1, PROCESS),
            Duration.ofSeconds(30),
            new Holder(PROCESS, "main"),
            new Moment(0, 100 * SECOND));

    private final AtomicLong nanos = new AtomicLong();
    private final RequestDeadline deadline = new RequestDeadline(Duration.ofSeconds(5), nanos::get);

    private void grantAt(long storeSeconds) {
        deadline.onAnswer(new AcquireAnswer.Granted(storeSeconds * SECOND, SENT_AT_100.sentAt(), false));
    }

    private void pass(long seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void usesTheSendersClockUntilAGrantShowsThatOfTheStore() {
        assertThat(deadline.of(SENT_AT_100)).isEqualTo(104 * SECOND);

        grantAt(500);
        pass(10);

        assertThat(deadline.of(SENT_AT_100)).isEqualTo(514 * SECOND);
    }

    @Test
    void olderTokenCountsOnlyAfterAMinute() {
        grantAt(500);
        grantAt(300);
        assertThat(deadline.of(SENT_AT_100)).isEqualTo(504 * SECOND);

        pass(61);
        grantAt(300);

        assertThat(deadline.of(SENT_AT_100)).isEqualTo(304 * SECOND);
    }

    @Test
    void refusalLiftsTheDeadlineUntilTheNextGrant() {
        grantAt(500);

        deadline.onRefused();
        assertThat(deadline.of(SENT_AT_100)).isEqualTo(RequestDeadline.NONE);

        grantAt(900);
        assertThat(deadline.of(SENT_AT_100)).isEqualTo(904 * SECOND);
    }
}
