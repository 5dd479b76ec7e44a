package io.coordination.jdbc;

import static io.coordination.jdbc.StoreAtHand.releaseOf;
import static io.coordination.jdbc.StoreAtHand.request;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS", "JEDIS", "REDIS_CLUSTER", "JEDIS_CLUSTER"})
@Timeout(120)
class BatchesTests {

    private final StoreAtHand under;

    BatchesTests(StoreAtHand.Kind kind) {
        under = new StoreAtHand(kind);
    }

    @AfterEach
    void close() throws Exception {
        under.close();
    }

    @Test
    void eachRequestOfAFullBatchGetsItsOwnAnswer() throws Exception {
        List<LeaseRequest> others = requests(LeaseBatches.MAXIMUM_SIZE, "b").stream()
                .filter(BatchesTests::isOfOther)
                .toList();
        assertThat(joined(under.batches.acquire(others))).hasOnlyElementsOfType(AcquireAnswer.Granted.class);
        List<LeaseRequest> mine = requests(LeaseBatches.MAXIMUM_SIZE, "a");
        List<Boolean> free = mine.stream().map(request -> !isOfOther(request)).toList();

        assertThat(joined(under.batches.acquire(mine)))
                .map(AcquireAnswer.Granted.class::isInstance)
                .isEqualTo(free);
        assertThat(joined(under.batches.renew(mine)))
                .map(RenewAnswer.Renewed.class::isInstance)
                .isEqualTo(free);
        assertThat(joined(under.batches.release(
                        mine.stream().map(StoreAtHand::releaseOf).toList())))
                .hasSameSizeAs(mine);

        assertThat(joined(under.batches.renew(others)))
                .allSatisfy(answer -> assertThat(answer).isEqualTo(new RenewAnswer.Renewed(new Moment(0, 0), false)));
        assertThat(joined(under.batches.acquire(requests(LeaseBatches.MAXIMUM_SIZE, "c"))))
                .map(AcquireAnswer.Granted.class::isInstance)
                .isEqualTo(free);
    }

    @Test
    void eachLeaseOfABatchIsRenewedForItsOwnLength() throws Exception {
        List<LeaseRequest> held = requests(3, "a");
        joined(under.batches.acquire(held));

        joined(under.batches.renew(IntStream.range(0, 3)
                .mapToObj(i -> new LeaseRequest(
                        held.get(i).resource(),
                        held.get(i).ticket(),
                        Duration.ofHours(2 + i).plusMinutes(30),
                        held.get(i).holder(),
                        held.get(i).sentAt()))
                .toList()));

        assertThat(joined(under.batches.acquire(requests(3, "b"))))
                .map(busy -> ((AcquireAnswer.Busy) busy).remaining().toHours())
                .containsExactly(2L, 3L, 4L);
    }

    @Test
    void aBadRequestFailsAlone() throws Exception {
        List<LeaseRequest> requests = requests(20, "a");
        under.spoil(requests.get(7).resource());

        List<CompletableFuture<AcquireAnswer>> answers = new ArrayList<>(under.batches.acquire(requests));

        assertThatException().isThrownBy(answers.remove(7)::join);
        assertThat(joined(answers)).hasOnlyElementsOfType(AcquireAnswer.Granted.class);
    }

    @Test
    void batchesInOppositeOrderGrantEachLockOnce() throws Exception {
        for (int round = 0; round < 5; round++) {
            List<LeaseRequest> up = requests(100, "a");
            List<LeaseRequest> down = new ArrayList<>(requests(100, "b"));
            Collections.reverse(down);

            List<Resource> granted = atOnce(Stream.of(up, down).<Callable<List<Resource>>>map(requests -> () -> {
                List<AcquireAnswer> answers = joined(under.batches.acquire(requests));
                return IntStream.range(0, 100)
                        .filter(i -> answers.get(i) instanceof AcquireAnswer.Granted)
                        .mapToObj(i -> requests.get(i).resource())
                        .toList();
            }));

            assertThat(granted).hasSize(100).doesNotHaveDuplicates();
            atOnce(Stream.of(up, down)
                    .<Callable<List<ReleaseAnswer>>>map(requests -> () -> joined(under.batches.release(
                            requests.stream().map(each -> releaseOf(each)).toList()))));
        }
    }

    private static <T> List<T> atOnce(Stream<Callable<List<T>>> calls) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<T> all = new ArrayList<>();
            for (Future<List<T>> each : threads.invokeAll(calls.toList())) {
                all.addAll(each.get());
            }
            return all;
        } finally {
            threads.shutdown();
        }
    }

    private static boolean isOfOther(LeaseRequest request) {
        return request.resource().key().endsWith("7");
    }

    private static List<LeaseRequest> requests(int count, String node) {
        return IntStream.range(0, count)
                .mapToObj(seat -> request(Resource.of("seat", "" + seat), node))
                .toList();
    }

    private static <A> List<A> joined(List<CompletableFuture<A>> answers) {
        return answers.stream().map(CompletableFuture::join).toList();
    }
}
