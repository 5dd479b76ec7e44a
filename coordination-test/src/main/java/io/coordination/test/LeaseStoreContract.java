package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockOptions;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.WakeUps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Contract tests that every {@link io.coordination.lock.LeaseStore} must pass. Subclasses supply the store. */
@Timeout(60)
public abstract class LeaseStoreContract {

    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final ProcessId A = new ProcessId("a", 1);
    private static final ProcessId B = new ProcessId("b", 1);

    private final AtomicLong ticketClock = new AtomicLong(1_700_000_000_000_000L);

    private StoreUnderTest fixture;

    /** {@return an empty store} */
    protected abstract StoreUnderTest newStore();

    @BeforeEach
    final void createStore() {
        fixture = newStore();
    }

    @Test
    void grantsFreeResourceAndRefusesHeldResource() {
        Resource seat = Resource.of("seat", "free");
        expectGranted(acquire(seat, ticket(A), LEASE));

        AcquireAnswer.Busy busy = expectBusy(acquire(seat, ticket(B), LEASE));

        assertThat(busy.remaining()).isPositive().isLessThanOrEqualTo(LEASE.plus(fixture.slack()));
    }

    @Test
    void leaseStartsNoLaterThanRequestWasSent() {
        LeaseRequest request = request(Resource.of("seat", "counts"), ticket(A), LEASE);
        AcquireAnswer.Granted granted = expectGranted(
                this.<AcquireAnswer>reply(callback -> fixture.store().acquire(request, callback)));
        assertThat(granted.countsFrom().nanos())
                .isLessThanOrEqualTo(request.sentAt().nanos());
    }

    @Test
    void grantsReleasedResource() {
        Resource seat = Resource.of("seat", "released");
        Ticket first = ticket(A);
        expectGranted(acquire(seat, first, LEASE));
        release(seat, first);
        expectGranted(acquire(seat, ticket(B), LEASE));
    }

    @Test
    void leaseExpiresAfterRequestedDuration() {
        Resource shortLived = Resource.of("seat", "brief");
        Resource longLived = Resource.of("seat", "lasting");
        expectGranted(acquire(shortLived, ticket(A), Duration.ofMillis(200)));
        expectGranted(acquire(longLived, ticket(A), Duration.ofSeconds(60)));

        fixture.pass(Duration.ofMillis(400).plus(fixture.slack()));

        expectGranted(acquire(shortLived, ticket(B), LEASE));
        expectBusy(acquire(longLived, ticket(B), LEASE));
    }

    @Test
    void tokenBasesIncreaseAcrossReleasesAndExpiry() {
        Resource seat = Resource.of("seat", "bases");
        List<Long> tokenBases = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Ticket ticket = ticket(i % 2 == 0 ? A : B);
            tokenBases.add(expectGranted(acquire(seat, ticket, LEASE)).tokenBase());
            release(seat, ticket);
        }
        tokenBases.add(
                expectGranted(acquire(seat, ticket(A), Duration.ofMillis(100))).tokenBase());
        fixture.pass(Duration.ofMillis(200).plus(fixture.slack()));
        for (int i = 0; i < 200; i++) {
            Resource other = Resource.of("one-off", Integer.toString(i));
            Ticket ticket = ticket(A);
            expectGranted(acquire(other, ticket, LEASE));
            release(other, ticket);
        }
        tokenBases.add(expectGranted(acquire(seat, ticket(B), LEASE)).tokenBase());
        assertThat(tokenBases).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void repeatedAcquireKeepsTokenBaseAndExtendsLease() {
        Resource seat = Resource.of("seat", "repeated");
        Ticket ticket = ticket(A);
        long tokenBase = expectGranted(acquire(seat, ticket, LEASE)).tokenBase();
        fixture.pass(LEASE.dividedBy(2));
        assertThat(expectGranted(acquire(seat, ticket, LEASE)).tokenBase()).isEqualTo(tokenBase);
        fixture.pass(LEASE.dividedBy(2).plus(LEASE.dividedBy(4)));
        expectBusy(acquire(seat, ticket(B), LEASE));
    }

    @Test
    void renewalExtendsLease() {
        Resource seat = Resource.of("seat", "renewed");
        Ticket ticket = ticket(A);
        expectGranted(acquire(seat, ticket, LEASE));
        fixture.pass(LEASE.dividedBy(2));
        assertThat(renew(seat, ticket, LEASE)).isInstanceOf(RenewAnswer.Renewed.class);
        fixture.pass(LEASE.dividedBy(2).plus(LEASE.dividedBy(4)));
        expectBusy(acquire(seat, ticket(B), LEASE));
    }

    @Test
    void renewalNeverShortensLease() {
        Resource seat = Resource.of("seat", "not-shortened");
        Ticket ticket = ticket(A);
        expectGranted(acquire(seat, ticket, LEASE));
        assertThat(renew(seat, ticket, Duration.ofMillis(100))).isInstanceOf(RenewAnswer.Renewed.class);
        fixture.pass(Duration.ofMillis(200).plus(fixture.slack()));
        expectBusy(acquire(seat, ticket(B), LEASE));
    }

    @Test
    void renewalForMinimumHoldLastsUntilRelease() {
        if (fixture.store().longestLease().compareTo(LockOptions.LONGEST) < 0) {
            return;
        }
        Resource seat = Resource.of("seat", "minimum-hold");
        Duration shortLived = Duration.ofMillis(100);
        Ticket ticket = ticket(A);
        Ticket next = ticket(B);
        expectGranted(acquire(seat, ticket, shortLived));
        assertThat(renew(seat, ticket, LockOptions.LONGEST)).isInstanceOf(RenewAnswer.Renewed.class);
        assertThat(renew(seat, ticket, shortLived)).isInstanceOf(RenewAnswer.Renewed.class);
        fixture.pass(shortLived.multipliedBy(2).plus(fixture.slack()));
        expectBusy(acquire(seat, next, shortLived));

        release(seat, ticket);
        expectGranted(acquire(seat, next, shortLived));
        fixture.pass(shortLived.multipliedBy(2).plus(fixture.slack()));
        expectGranted(acquire(seat, ticket(A), LEASE));
    }

    @Test
    void staleHolderCannotRenewOrReleaseSuccessor() {
        Resource seat = Resource.of("seat", "stale");
        Ticket stale = ticket(A);
        expectGranted(acquire(seat, stale, Duration.ofMillis(100)));
        fixture.pass(Duration.ofMillis(200).plus(fixture.slack()));
        // The successor runs in the same process, so matching the process id alone must not be enough
        Ticket successor = ticket(A);
        expectGranted(acquire(seat, successor, Duration.ofSeconds(60)));

        assertThat(renew(seat, stale, LEASE)).isInstanceOf(RenewAnswer.NotHeld.class);
        release(seat, stale);

        expectBusy(acquire(seat, ticket(B), LEASE));
        assertThat(renew(seat, successor, Duration.ofSeconds(60))).isInstanceOf(RenewAnswer.Renewed.class);
    }

    @Test
    void expiredLeaseCannotBeRenewedAfterTakeover() {
        Resource seat = Resource.of("seat", "taken");
        Ticket expired = ticket(A);
        expectGranted(acquire(seat, expired, Duration.ofMillis(100)));
        fixture.pass(Duration.ofMillis(200).plus(fixture.slack()));
        expectGranted(acquire(seat, ticket(B), Duration.ofSeconds(60)));
        assertThat(renew(seat, expired, LEASE)).isInstanceOf(RenewAnswer.NotHeld.class);
    }

    @Test
    void releaseOfUnheldResourceSucceeds() {
        release(Resource.of("seat", "never"), ticket(A));
    }

    @Test
    void namesAndKeysNeverCollide() {
        expectGranted(acquire(Resource.of("ab", "c"), ticket(A), LEASE));
        expectGranted(acquire(Resource.of("a", "bc"), ticket(A), LEASE));
        expectGranted(acquire(Resource.of("a:b", "c"), ticket(A), LEASE));
        expectGranted(acquire(Resource.of("a", "b:c"), ticket(A), LEASE));
        expectGranted(acquire(Resource.named("a:b:c"), ticket(A), LEASE));
    }

    @Test
    void namesWithSpecialCharactersAreSupported() {
        for (String name : List.of(
                "'; drop table coordination_lock; --",
                "%_*?[]{}",
                "ünïcödé \uD83C\uDFAB",
                "\\\"quoted\\\"",
                " blank around ",
                "x".repeat(512))) {
            Ticket ticket = ticket(A);
            Ticket next = ticket(B);
            expectGranted(acquire(Resource.named(name), ticket, LEASE));
            expectBusy(acquire(Resource.named(name), next, LEASE));
            release(Resource.named(name), ticket);
            expectGranted(acquire(Resource.named(name), next, LEASE));
        }
        expectGranted(acquire(Resource.named("case"), ticket(A), LEASE));
        expectGranted(acquire(Resource.named("CASE"), ticket(B), LEASE));
    }

    @Test
    void waiterIsWokenOnRelease() throws InterruptedException {
        WakeUps wakeUps = fixture.wakeUps();
        if (wakeUps == null) {
            return;
        }
        BlockingQueue<Resource> woken = new LinkedBlockingQueue<>();
        Resource seat = Resource.of("seat", "woken");
        Ticket holder = ticket(A);
        expectGranted(acquire(seat, holder, Duration.ofSeconds(60)));
        expectBusy(acquire(seat, ticket(B), LEASE));
        try (WakeUps.Subscription subscription = wakeUps.subscribe(woken::add)) {
            assertThat(subscription).isNotNull();
            release(seat, holder);
            assertThat(woken.poll(30, TimeUnit.SECONDS)).isEqualTo(seat);
        }
    }

    @Test
    void earlierTicketIsServedFirst() {
        Resource seat = Resource.of("seat", "order");
        Ticket holder = ticket(A);
        Ticket earlier = ticket(B);
        Ticket later = ticket(new ProcessId("c", 1));
        expectGranted(acquire(seat, holder, Duration.ofSeconds(60)));
        expectBusy(acquire(seat, later, LEASE));
        expectBusy(acquire(seat, earlier, LEASE));
        release(seat, holder);
        expectBusy(acquire(seat, later, LEASE));
        expectGranted(acquire(seat, earlier, LEASE));
    }

    @Test
    void absentWaiterLosesItsReservation() {
        Resource seat = Resource.of("seat", "absent");
        Ticket holder = ticket(A);
        expectGranted(acquire(seat, holder, Duration.ofSeconds(60)));
        expectBusy(acquire(seat, ticket(B), LEASE));
        Ticket later = ticket(new ProcessId("c", 1));
        expectBusy(acquire(seat, later, LEASE));
        release(seat, holder);
        fixture.pass(Duration.ofSeconds(1).plus(fixture.slack()));
        expectGranted(acquire(seat, later, LEASE));
    }

    @Test
    void withdrawnWaiterHasNoReservation() {
        Resource seat = Resource.of("seat", "withdrawn");
        Ticket holder = ticket(A);
        Ticket withdrawn = ticket(B);
        expectGranted(acquire(seat, holder, Duration.ofSeconds(60)));
        expectBusy(acquire(seat, withdrawn, LEASE));
        release(seat, withdrawn);
        release(seat, holder);
        expectGranted(acquire(seat, ticket(new ProcessId("c", 1)), LEASE));
    }

    @Test
    void renewalReportsPossibleWaiters() {
        Resource seat = Resource.of("seat", "others");
        Ticket holder = ticket(A);
        expectGranted(acquire(seat, holder, LEASE));
        expectBusy(acquire(seat, ticket(B), LEASE));
        assertThat(renew(seat, holder, LEASE))
                .isInstanceOfSatisfying(
                        RenewAnswer.Renewed.class,
                        renewed -> assertThat(renewed.othersMayWait()).isTrue());
    }

    @Test
    void exactlyOneConcurrentAcquireSucceeds() {
        Resource seat = Resource.of("seat", "contended");
        List<CompletableFuture<AcquireAnswer>> answers = new ArrayList<>();
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            LeaseRequest request = request(seat, ticket(new ProcessId("p" + i, 1)), Duration.ofSeconds(60));
            CompletableFuture<AcquireAnswer> answer = new CompletableFuture<>();
            answers.add(answer);
            calls.add(CompletableFuture.runAsync(
                    () -> fixture.store().acquire(request, answer::complete), task -> new Thread(task).start()));
        }
        calls.forEach(CompletableFuture::join);
        // A store may delay a busy response while a request with an earlier ticket could still get the lock
        fixture.pass(Duration.ofSeconds(1));
        assertThat(answers)
                .extracting(CompletableFuture::join)
                .filteredOn(AcquireAnswer.Granted.class::isInstance)
                .hasSize(1);
    }

    // ---- Helpers

    private Ticket ticket(ProcessId process) {
        return new Ticket(ticketClock.incrementAndGet(), process);
    }

    private LeaseRequest request(Resource resource, Ticket ticket, Duration lease) {
        return new LeaseRequest(
                resource,
                ticket,
                lease,
                new Holder(ticket.owner(), "test"),
                fixture.time().now());
    }

    private AcquireAnswer acquire(Resource resource, Ticket ticket, Duration lease) {
        LeaseRequest request = request(resource, ticket, lease);
        return reply(callback -> fixture.store().acquire(request, callback));
    }

    private RenewAnswer renew(Resource resource, Ticket ticket, Duration lease) {
        LeaseRequest request = request(resource, ticket, lease);
        return reply(callback -> fixture.store().renew(request, callback));
    }

    private void release(Resource resource, Ticket ticket) {
        assertThat(this.<ReleaseAnswer>reply(callback -> fixture.store().release(resource, ticket, callback)))
                .isInstanceOf(ReleaseAnswer.Released.class);
    }

    private <T> T reply(Consumer<Consumer<T>> call) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        call.accept(answer::complete);
        return answer.join();
    }

    private static AcquireAnswer.Granted expectGranted(AcquireAnswer answer) {
        assertThat(answer).isInstanceOf(AcquireAnswer.Granted.class);
        return (AcquireAnswer.Granted) answer;
    }

    private static AcquireAnswer.Busy expectBusy(AcquireAnswer answer) {
        assertThat(answer).isInstanceOf(AcquireAnswer.Busy.class);
        return (AcquireAnswer.Busy) answer;
    }
}
