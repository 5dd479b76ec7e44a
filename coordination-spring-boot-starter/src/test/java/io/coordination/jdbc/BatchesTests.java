package io.coordination.jdbc;

import static io.coordination.jdbc.LeaseStoreFixture.releaseOf;
import static io.coordination.jdbc.LeaseStoreFixture.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS", "JEDIS", "REDIS_CLUSTER", "JEDIS_CLUSTER"})
@Timeout(120)
@Tag("integration")
class BatchesTests {

    private final LeaseStoreFixture store;

    BatchesTests(LeaseStoreFixture.Kind kind) {
        store = new LeaseStoreFixture(kind);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    @Test
    void eachRequestInAFullBatchGetsItsOwnResponse() throws Exception {
        List<LeaseRequest> otherRequests = createRequests(LeaseBatches.MAXIMUM_SIZE, "b").stream()
                .filter(BatchesTests::isHeldByOther)
                .toList();
        assertThat(joinAll(store.batches.acquire(otherRequests))).hasOnlyElementsOfType(AcquireAnswer.Granted.class);
        List<LeaseRequest> ownRequests = createRequests(LeaseBatches.MAXIMUM_SIZE, "a");
        List<Boolean> isFree =
                ownRequests.stream().map(request -> !isHeldByOther(request)).toList();

        assertThat(joinAll(store.batches.acquire(ownRequests)))
                .map(AcquireAnswer.Granted.class::isInstance)
                .isEqualTo(isFree);
        assertThat(joinAll(store.batches.renew(ownRequests)))
                .map(RenewAnswer.Renewed.class::isInstance)
                .isEqualTo(isFree);
        assertThat(joinAll(store.batches.release(
                        ownRequests.stream().map(LeaseStoreFixture::releaseOf).toList())))
                .hasSameSizeAs(ownRequests);

        assertThat(joinAll(store.batches.renew(otherRequests)))
                .allSatisfy(answer -> assertThat(answer).isEqualTo(new RenewAnswer.Renewed(new Moment(0, 0), false)));
        assertThat(joinAll(store.batches.acquire(createRequests(LeaseBatches.MAXIMUM_SIZE, "c"))))
                .map(AcquireAnswer.Granted.class::isInstance)
                .isEqualTo(isFree);
    }

    @Test
    void eachLeaseInABatchIsRenewedForItsOwnDuration() throws Exception {
        List<LeaseRequest> held = createRequests(3, "a");
        joinAll(store.batches.acquire(held));

        joinAll(store.batches.renew(IntStream.range(0, 3)
                .mapToObj(i -> new LeaseRequest(
                        held.get(i).resource(),
                        held.get(i).ticket(),
                        Duration.ofHours(2 + i).plusMinutes(30),
                        held.get(i).holder(),
                        held.get(i).sentAt()))
                .toList()));

        assertThat(joinAll(store.batches.acquire(createRequests(3, "b"))))
                .map(busy -> ((AcquireAnswer.Busy) busy).remaining().toHours())
                .containsExactly(2L, 3L, 4L);
    }

    @Test
    void badRequestDoesNotFailTheRestOfTheBatch() throws Exception {
        List<LeaseRequest> requests = createRequests(20, "a");
        store.corruptLock(requests.get(7).resource());

        List<CompletableFuture<AcquireAnswer>> answers = new ArrayList<>(store.batches.acquire(requests));

        assertThatException().isThrownBy(answers.remove(7)::join);
        assertThat(joinAll(answers)).hasOnlyElementsOfType(AcquireAnswer.Granted.class);
    }

    @Test
    void batchesInOppositeOrderGrantEachLockOnce() throws Exception {
        for (int round = 0; round < 5; round++) {
            List<LeaseRequest> ascending = createRequests(100, "a");
            List<LeaseRequest> descending = new ArrayList<>(createRequests(100, "b"));
            Collections.reverse(descending);

            List<Resource> granted =
                    runConcurrently(Stream.of(ascending, descending).<Callable<List<Resource>>>map(batch -> () -> {
                        List<AcquireAnswer> answers = joinAll(store.batches.acquire(batch));
                        return IntStream.range(0, 100)
                                .filter(i -> answers.get(i) instanceof AcquireAnswer.Granted)
                                .mapToObj(i -> batch.get(i).resource())
                                .toList();
                    }));

            assertThat(granted).hasSize(100).doesNotHaveDuplicates();
            runConcurrently(Stream.of(ascending, descending)
                    .<Callable<List<ReleaseAnswer>>>map(batch -> () -> joinAll(store.batches.release(
                            batch.stream().map(request -> releaseOf(request)).toList()))));
        }
    }

    private static <T> List<T> runConcurrently(Stream<Callable<List<T>>> calls) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<T> results = new ArrayList<>();
            for (Future<List<T>> future : threads.invokeAll(calls.toList())) {
                results.addAll(future.get());
            }
            return results;
        } finally {
            threads.shutdown();
        }
    }

    private static boolean isHeldByOther(LeaseRequest request) {
        return request.resource().key().endsWith("7");
    }

    private static List<LeaseRequest> createRequests(int count, String node) {
        return IntStream.range(0, count)
                .mapToObj(seat -> request(Resource.of("seat", "" + seat), node))
                .toList();
    }

    private static <A> List<A> joinAll(List<CompletableFuture<A>> answers) {
        return answers.stream().map(CompletableFuture::join).toList();
    }
}
