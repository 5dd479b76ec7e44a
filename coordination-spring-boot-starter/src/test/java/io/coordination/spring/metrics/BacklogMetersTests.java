package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.durable.DurableListeners;
import io.coordination.durable.ListenerBacklog;
import io.coordination.durable.StoredDeadLetter;
import io.coordination.test.VirtualTime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class BacklogMetersTests {

    private final VirtualTime time = new VirtualTime();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final StubDurableListeners listeners = new StubDurableListeners();
    private final BacklogMeters meters = createMeters();

    private BacklogMeters createMeters() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("registry", registry);
        beans.registerSingleton("listeners", listeners);
        return new BacklogMeters(beans, time, time);
    }

    @Test
    void excessListenersShareOneTagUntilOthersAreRetired() {
        start(IntStream.range(0, 1_003)
                .mapToObj(number -> backlog("l" + number))
                .toList());

        assertThat(registry.getMeters()).hasSize(4 * 1_001);
        assertThat(gauge("backlog", "(other)")).isEqualTo(3 * 7);
        assertThat(gauge("backlog.age", "(other)")).isEqualTo(60);
        assertThat(meters.deadLetters()).isEqualTo(1_003 * 2);

        pollAgain(() -> List.of(backlog("l1002"), backlog("")));

        assertThat(registry.getMeters()).hasSize(4 * 2);
        assertThat(gauge("dead.letters.stored", "l1002")).isEqualTo(2);
        assertThat(gauge("backlog", "(none)")).isEqualTo(7);
    }

    @Test
    void gaugesKeepValuesForTwoMinutesOfDatabaseFailure() {
        start(List.of(backlog("shipping")));
        Supplier<List<ListenerBacklog>> failing = () -> {
            throw new IllegalStateException("The database is down.");
        };

        pollAgain(failing);
        assertThat(gauge("backlog", "shipping")).isEqualTo(7);
        IntStream.range(0, 24).forEach(poll -> pollAgain(failing));
        assertThat(gauge("backlog", "shipping")).isNaN();

        pollAgain(() -> List.of(backlog("shipping")));
        assertThat(gauge("backlog", "shipping")).isEqualTo(7);
    }

    private void start(List<ListenerBacklog> backlogs) {
        listeners.result = () -> backlogs;
        meters.start();
        awaitPoll();
    }

    private void pollAgain(Supplier<List<ListenerBacklog>> result) {
        listeners.result = result;
        time.advance(Duration.ofSeconds(5));
        awaitPoll();
    }

    private void awaitPoll() {
        await().pollInterval(Duration.ofMillis(1)).until(() -> time.scheduled() == 1);
    }

    private double gauge(String name, String listener) {
        return registry.get("coordination.messages." + name)
                .tag("listener", listener)
                .gauge()
                .value();
    }

    private static ListenerBacklog backlog(String listener) {
        return new ListenerBacklog("sales", listener, true, 7, Duration.ofMinutes(1), 2, List.of());
    }

    private static final class StubDurableListeners implements DurableListeners {

        private volatile Supplier<List<ListenerBacklog>> result = List::of;

        @Override
        public List<ListenerBacklog> backlogs() {
            return result.get();
        }

        @Override
        public List<StoredDeadLetter> deadLetters(String listener, int maximum) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean redeliver(String id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean discard(String id) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean retire(String topic, String listener) {
            throw new UnsupportedOperationException();
        }
    }
}
