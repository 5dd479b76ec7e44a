package io.coordination.spring.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.context.LimitedNames;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class LockMetersTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final LockOptions NO_WAIT = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final LockMeters meters = new LockMeters();
    private final DistributedLockManager locks =
            new LockManagerBuilder().observer(meters).build();

    @AfterEach
    void close() {
        locks.close();
    }

    @Test
    void registeredLockNameHasAllMetersAtZero() {
        meters.lockNamed("seat");
        meters.bindTo(registry);

        for (String outcome : new String[] {"acquired", "busy", "cancelled", "failed"}) {
            assertThat(acquireCount(outcome)).isZero();
        }
        assertThat(registry.get("coordination.lock.held")
                        .tag("name", "seat")
                        .timer()
                        .count())
                .isZero();
        for (String gauge : new String[] {"active", "waiting"}) {
            assertThat(gauge(gauge)).isZero();
        }
        for (String counter : new String[] {"contended", "lost"}) {
            assertThat(counter(counter)).isZero();
        }
    }

    @Test
    void lockNameRegisteredAfterBindingHasMeters() {
        meters.bindTo(registry);
        meters.lockNamed("seat");

        assertThat(acquireCount("acquired")).isZero();
    }

    @Test
    void leaseIsCountedWhileHeldAndTimedOnRelease() throws Exception {
        meters.bindTo(registry);

        Lease lease = locks.acquire(SEAT);
        assertThat(gauge("active")).isEqualTo(1);
        assertThat(acquireCount("acquired")).isEqualTo(1);
        assertThat(registry.get("coordination.lock.held").timer().count()).isZero();
        lease.close();

        assertThat(gauge("active")).isZero();
        assertThat(registry.get("coordination.lock.held").timer().count()).isEqualTo(1);
    }

    @Test
    void waiterIsCountedWhileWaiting() throws Exception {
        meters.bindTo(registry);
        CompletableFuture<Lease> waiter;

        Lease lease = locks.acquire(SEAT);
        waiter = locks.acquireAsync(SEAT, LockOptions.defaults());
        assertThat(gauge("waiting")).isEqualTo(1);
        assertThat(counter("contended")).isEqualTo(1);
        lease.close();
        waiter.join().close();

        assertThat(gauge("waiting")).isZero();
        assertThat(acquireCount("acquired")).isEqualTo(2);
    }

    @Test
    void requestForBusyLockIsCountedAsBusy() throws Exception {
        meters.bindTo(registry);

        Lease lease = locks.acquire(SEAT);
        assertThat(locks.tryAcquire(SEAT, NO_WAIT)).isEmpty();
        lease.close();

        assertThat(acquireCount("busy")).isEqualTo(1);
        assertThat(gauge("waiting")).isZero();
    }

    @Test
    void cancelledRequestIsCountedAsCancelled() throws Exception {
        meters.bindTo(registry);

        Lease lease = locks.acquire(SEAT);
        locks.acquireAsync(SEAT, LockOptions.defaults()).cancel(false);
        lease.close();

        assertThat(acquireCount("cancelled")).isEqualTo(1);
        assertThat(gauge("waiting")).isZero();
    }

    @Test
    void requestAfterShutdownIsCountedAsFailed() {
        meters.bindTo(registry);
        locks.shutDown();

        assertThatThrownBy(() -> locks.acquire(SEAT)).isInstanceOf(LockNotAcquiredException.class);

        assertThat(acquireCount("failed")).isEqualTo(1);
    }

    @Test
    void lostLeaseIsCounted() throws Exception {
        meters.bindTo(registry);
        LockOptions shortLease =
                LockOptions.defaults().withLease(Duration.ofMillis(20)).withRenew(false);
        CompletableFuture<Object> lost = new CompletableFuture<>();

        Lease lease = locks.acquire(SEAT, shortLease);
        lease.onLost(lost::complete);
        lost.join();
        lease.close();

        await().untilAsserted(() -> {
            assertThat(counter("lost")).isEqualTo(1);
            assertThat(gauge("active")).isZero();
        });
    }

    @Test
    void gaugesIncludeLeasesAcquiredBeforeBinding() throws Exception {
        Lease lease = locks.acquire(SEAT);
        meters.bindTo(registry);

        assertThat(gauge("active")).isEqualTo(1);
        lease.close();
    }

    @Test
    void secondRegistryIsRejected() {
        meters.bindTo(registry);

        assertThatThrownBy(() -> meters.bindTo(new SimpleMeterRegistry()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("composite");
    }

    @Test
    void metersAreNotTaggedWithKeys() throws Exception {
        meters.bindTo(registry);

        locks.acquire(SEAT).close();

        assertThat(registry.getMeters())
                .flatExtracting(meter -> meter.getId().getTags())
                .extracting(Tag::getValue)
                .isNotEmpty()
                .doesNotContain(SEAT.key());
    }

    @Test
    void excessNamesShareOneTag(CapturedOutput output) throws Exception {
        meters.bindTo(registry);
        for (int i = 0; i < LimitedNames.MAX_NAMES + 5; i++) {
            locks.acquire(Resource.named("name-" + i)).close();
        }

        assertThat(registry.getMeters())
                .extracting(Meter::getId)
                .extracting(id -> id.getTag("name"))
                .doesNotContain("name-" + LimitedNames.MAX_NAMES);
        assertThat(registry.get("coordination.lock.held")
                        .tag("name", "(other)")
                        .timer()
                        .count())
                .isEqualTo(5);
        assertThat(output.toString().lines().filter(line -> line.contains("WARN")))
                .singleElement()
                .asString()
                .contains("More than 1000 lock names", "\"name-1000\"");
    }

    private long acquireCount(String outcome) {
        return registry.get("coordination.lock.acquire")
                .tags("name", "seat", "outcome", outcome)
                .timer()
                .count();
    }

    private double gauge(String name) {
        return registry.get("coordination.lock." + name)
                .tag("name", "seat")
                .gauge()
                .value();
    }

    private double counter(String name) {
        return registry.get("coordination.lock." + name)
                .tag("name", "seat")
                .counter()
                .count();
    }
}
