package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.ThreadedLeaseStore;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

@Tag("integration")
class UnansweredSearchTests {

    private static final Resource EXPORTS = Resource.named("exports");
    private static final int PERMITS = 50;

    @ParameterizedTest
    @StoreSource({"H2", "POSTGRESQL", "REDIS", "REDIS_CLUSTER"})
    void permitIsReleasedIfItsGrantWasNotAnswered(LeaseStoreFixture.Kind kind) throws Exception {
        LeaseStoreFixture fixture = new LeaseStoreFixture(kind);
        SystemTimeSource time = new SystemTimeSource();
        try (ThreadedLeaseStore store = new ThreadedLeaseStore(
                losingAnswers(fixture), "test", Duration.ofMinutes(1), time, new SystemScheduler(time))) {
            LeaseRequest holder = LeaseStoreFixture.request(EXPORTS, "holder");
            fixture.store.acquire(holder);
            LeaseRequest plain = LeaseStoreFixture.request(EXPORTS, "searcher");
            Permit first = new Permit(EXPORTS, 0, PERMITS);
            LeaseRequest search =
                    new LeaseRequest(EXPORTS, plain.ticket(), plain.lease(), plain.holder(), plain.sentAt(), first);
            CompletableFuture<AcquireAnswer> answer = new CompletableFuture<>();
            store.acquire(search, answer::complete);
            assertThat(answer.join()).isInstanceOf(AcquireAnswer.Unknown.class);

            CompletableFuture<ReleaseAnswer> released = new CompletableFuture<>();
            store.release(EXPORTS, search.ticket(), released::complete);

            assertThat(released.join()).isInstanceOf(ReleaseAnswer.Released.class);
            assertThat(fixture.store.acquire(
                            LeaseStoreFixture.request(first.plus(1).resource(), "next")))
                    .isInstanceOf(AcquireAnswer.Granted.class);
            assertThat(fixture.store.renew(holder)).isInstanceOf(RenewAnswer.Renewed.class);
        } finally {
            fixture.close();
        }
    }

    /** Each search is executed, but then fails. */
    private static BlockingLeaseStore losingAnswers(LeaseStoreFixture fixture) {
        LeaseBatches batches = (LeaseBatches) Proxy.newProxyInstance(
                LeaseBatches.class.getClassLoader(),
                new Class<?>[] {LeaseBatches.class},
                (proxy, method, arguments) -> {
                    Object result = method.invoke(fixture.batches, arguments);
                    return !method.getName().equals("acquire")
                            ? result
                            : ((List<?>) result)
                                    .stream()
                                            .map(answer -> ((CompletableFuture<?>) answer)
                                                    .thenCompose(lost -> CompletableFuture.failedFuture(
                                                            new IOException("Connection reset"))))
                                            .toList();
                });
        return (BlockingLeaseStore) Proxy.newProxyInstance(
                BlockingLeaseStore.class.getClassLoader(),
                new Class<?>[] {BlockingLeaseStore.class},
                (proxy, method, arguments) ->
                        method.getName().equals("batches") ? batches : method.invoke(fixture.store, arguments));
    }
}
