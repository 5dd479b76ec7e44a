package io.coordination.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class LossListenersTests {

    private static final LeaseLoss LOSS = new LeaseLoss(
            Resource.named("seat"),
            new FencingToken(1),
            new Holder(new ProcessId("me", 1), "thread"),
            LeaseLoss.Reason.EXPIRED);

    private final LossListeners listeners = new LossListeners();
    private final List<LeaseLoss> reportedLosses = new ArrayList<>();

    @Test
    void eachListenerIsNotifiedOnce() {
        listeners.add(reportedLosses::add);
        listeners.fire(LOSS);
        listeners.fire(LOSS);
        assertThat(reportedLosses).containsExactly(LOSS);
    }

    @Test
    void listenerAddedAfterLossIsNotifiedImmediately() {
        listeners.fire(LOSS);
        listeners.add(reportedLosses::add);
        assertThat(reportedLosses).containsExactly(LOSS);
    }

    @Test
    void removedListenerIsNotNotified() {
        Consumer<LeaseLoss> listener = reportedLosses::add;
        listeners.remove(listener);
        listeners.add(listener);
        listeners.remove(listener);
        listeners.fire(LOSS);
        assertThat(reportedLosses).isEmpty();
    }

    @Test
    void failingListenerDoesNotAffectOthers() {
        listeners.add(loss -> {
            throw new IllegalStateException("broken listener");
        });
        listeners.add(reportedLosses::add);
        listeners.fire(LOSS);
        assertThat(reportedLosses).containsExactly(LOSS);
    }
}
