package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Permit;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS", "JEDIS", "REDIS_CLUSTER", "JEDIS_CLUSTER"})
@Timeout(120)
@Tag("integration")
class PermitSearchTests {

    private static final int LIMIT = LockOptions.MAXIMUM_PERMITS;
    private static final Permit FIRST_PERMIT = new Permit(Resource.of("exports", "Müller {x} \uD83D\uDE00"), 0, LIMIT);

    private final LeaseStoreFixture.Kind kind;
    private final LeaseStoreFixture fixture;

    PermitSearchTests(LeaseStoreFixture.Kind kind) {
        this.kind = kind;
        fixture = new LeaseStoreFixture(kind);
    }

    @AfterEach
    void close() throws Exception {
        fixture.close();
    }

    @Test
    void searchFindsOnlyFreePermitOrReportsNoneFree() throws Exception {
        List<LeaseRequest> held = IntStream.range(0, LIMIT)
                .mapToObj(number -> plainRequest(FIRST_PERMIT.plus(number), "b"))
                .toList();
        assertThat(acquireAll(held)).hasOnlyElementsOfType(AcquireAnswer.Granted.class);

        for (int number : new int[] {0, 499, LIMIT - 1}) {
            assertThat(fixture.store.acquire(searchRequest(FIRST_PERMIT.plus(500))))
                    .isEqualTo(new AcquireAnswer.NoFreePermit());
            fixture.store.release(held.get(number).resource(), held.get(number).ticket());

            LeaseRequest searchRequest = searchRequest(FIRST_PERMIT.plus(500));
            assertThat(permit(fixture.store.acquire(searchRequest))).isEqualTo(FIRST_PERMIT.plus(number));
            assertThat(fixture.store.renew(searchRequest.only(FIRST_PERMIT.plus(number))))
                    .isInstanceOf(RenewAnswer.Renewed.class);
        }
        assertThat(fixture.wakeUps()).as("a search does not join any queue").isEmpty();
    }

    @Test
    void searchWorksInLocaleWithNonAsciiDigits() throws Exception {
        Locale originalLocale = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            assertThat(permit(fixture.store.acquire(searchRequest(FIRST_PERMIT.plus(7)))))
                    .isEqualTo(FIRST_PERMIT.plus(7));
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, originalLocale);
        }
    }

    @Test
    void repeatedSearchReturnsSameGrant() throws Exception {
        fixture.store.acquire(plainRequest(FIRST_PERMIT, "b"));
        // In a cluster the search takes several steps, which do not check for the ticket's own lease
        LeaseRequest searchRequest =
                searchRequest(kind.name().endsWith("CLUSTER") ? FIRST_PERMIT.plus(1) : FIRST_PERMIT);

        AcquireAnswer answer = fixture.store.acquire(searchRequest);

        assertThat(permit(answer)).isEqualTo(FIRST_PERMIT.plus(1));
        assertThat(fixture.store.acquire(searchRequest)).isEqualTo(answer);
    }

    @Test
    void searchesInOneBatchGetDifferentPermits() throws Exception {
        acquireAll(List.of(
                plainRequest(FIRST_PERMIT, "b"),
                plainRequest(FIRST_PERMIT.plus(1), "b"),
                plainRequest(FIRST_PERMIT.plus(2), "b")));

        List<AcquireAnswer> results = acquireAll(List.of(
                searchRequest(FIRST_PERMIT),
                searchRequest(FIRST_PERMIT.plus(1)),
                searchRequest(FIRST_PERMIT.plus(3)),
                LeaseStoreFixture.request(Resource.named("report"), "a")));

        assertThat(results.subList(0, 3)).map(answer -> permit(answer).number()).containsExactlyInAnyOrder(3, 4, 5);
        assertThat(results.get(3)).isInstanceOf(AcquireAnswer.Granted.class);
    }

    @Test
    void batchReleasesPermitOnlyForMatchingTicket() throws Exception {
        LeaseRequest granted = plainRequest(FIRST_PERMIT, "a");
        LeaseRequest earlier = plainRequest(FIRST_PERMIT, "a");
        fixture.store.acquire(granted);

        fixture.batches
                .release(List.of(
                        LeaseStoreFixture.releaseOf(earlier),
                        LeaseStoreFixture.releaseOf(granted.only(FIRST_PERMIT.plus(1)))))
                .forEach(CompletableFuture::join);

        assertThat(fixture.store.renew(granted)).isInstanceOf(RenewAnswer.Renewed.class);
    }

    private List<AcquireAnswer> acquireAll(List<LeaseRequest> requests) throws Exception {
        return fixture.batches.acquire(requests).stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private static LeaseRequest plainRequest(Permit permit, String node) {
        return LeaseStoreFixture.request(permit.resource(), node);
    }

    private static LeaseRequest searchRequest(Permit first) {
        LeaseRequest plainRequest = plainRequest(first, "a");
        return new LeaseRequest(
                plainRequest.resource(),
                plainRequest.ticket(),
                plainRequest.lease(),
                plainRequest.holder(),
                plainRequest.sentAt(),
                first);
    }

    private static Permit permit(AcquireAnswer answer) {
        assertThat(answer).isInstanceOf(AcquireAnswer.PermitGranted.class);
        return ((AcquireAnswer.PermitGranted) answer).permit();
    }
}
