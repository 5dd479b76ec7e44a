package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcFencingGuardTests {

    private final JdbcFencingGuard guard;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate transaction;
    private final Resource seat = Resource.of("seat", UUID.randomUUID().toString());

    JdbcFencingGuardTests(RealDatabase database) {
        DataSource dataSource = database.dataSource();
        this.guard = new JdbcFencingGuard(dataSource);
        this.jdbc = new JdbcTemplate(dataSource);
        this.transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
    }

    @Test
    void firstTokenIsAccepted() {
        sell(seat, 7);

        assertThat(sales(seat)).containsExactly(7L);
    }

    @Test
    void sameTokenIsAcceptedAgain() {
        sell(seat, 7);
        sell(seat, 7);

        assertThat(sales(seat)).containsExactly(7L, 7L);
    }

    @Test
    void higherTokenMakesLowerTokenStale() {
        sell(seat, 7);
        sell(seat, 8);

        assertThatThrownBy(() -> sell(seat, 7))
                .isInstanceOf(StaleTokenException.class)
                .hasMessageContaining(seat.key());
        assertThat(sales(seat)).containsExactly(7L, 8L);
    }

    @Test
    void staleHolderWritesAreRolledBack() {
        sell(seat, 8);

        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    recordSale(seat, 7);
                    check(seat, 7);
                }))
                .isInstanceOf(StaleTokenException.class);
        assertThat(sales(seat)).containsExactly(8L);
    }

    @Test
    void tokenOfRolledBackTransactionIsNotStored() {
        transaction.executeWithoutResult(status -> {
            check(seat, 9);
            status.setRollbackOnly();
        });

        assertThatCode(() -> sell(seat, 7)).doesNotThrowAnyException();
    }

    @Test
    void nameAndKeyAreNotConcatenated() {
        String unique = UUID.randomUUID().toString();
        sell(Resource.of(unique + "a", "bc"), 9);

        assertThatCode(() -> sell(Resource.of(unique + "ab", "c"), 7)).doesNotThrowAnyException();
        assertThatCode(() -> sell(Resource.named(unique + "abc"), 7)).doesNotThrowAnyException();
    }

    @Test
    void resourcesAreCaseSensitive() {
        String unique = UUID.randomUUID().toString();
        sell(Resource.of("Seat", unique), 9);

        assertThatCode(() -> sell(Resource.of("seat", unique), 7)).doesNotThrowAnyException();
    }

    @Test
    void maximumLengthNameAndKeyAreSupported() {
        String unique = UUID.randomUUID().toString();
        Resource longest = Resource.of(unique, "k".repeat(Resource.LONGEST - unique.length()));
        sell(longest, 7);

        assertThatThrownBy(() -> sell(longest, 6)).isInstanceOf(StaleTokenException.class);
    }

    @Test
    void concurrentWritesAreAcceptedInTokenOrder() throws Exception {
        int writers = 6;
        List<Resource> seats = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            seats.add(Resource.of("rush", UUID.randomUUID().toString()));
        }
        Phaser barrier = new Phaser(writers);
        List<Callable<Integer>> tasks = new ArrayList<>();
        for (int writer = 0; writer < writers; writer++) {
            List<Long> tokens = shuffledTokens(writer, writers);
            tasks.add(() -> {
                try {
                    int rejectedCount = 0;
                    for (Resource contestedSeat : seats) {
                        barrier.arriveAndAwaitAdvance();
                        rejectedCount += sellAll(contestedSeat, tokens);
                    }
                    return rejectedCount;
                } finally {
                    // A writer that fails must not keep the others waiting
                    barrier.arriveAndDeregister();
                }
            });
        }

        int rejectedCount = 0;
        ExecutorService executor = Executors.newFixedThreadPool(writers);
        try {
            for (Future<Integer> future : executor.invokeAll(tasks)) {
                rejectedCount += future.get();
            }
        } finally {
            executor.shutdownNow();
        }

        assertThat(rejectedCount).isPositive();
        for (Resource contestedSeat : seats) {
            assertThat(sales(contestedSeat)).isSorted().last().isEqualTo(60L);
        }
    }

    private int sellAll(Resource resource, List<Long> tokens) {
        int rejectedCount = 0;
        for (long token : tokens) {
            try {
                sell(resource, token);
            } catch (StaleTokenException e) {
                rejectedCount++;
            }
        }
        return rejectedCount;
    }

    private static List<Long> shuffledTokens(int writer, int writers) {
        List<Long> tokens = new ArrayList<>(LongStream.rangeClosed(1, 60)
                .filter(token -> token % writers == writer)
                .boxed()
                .toList());
        Collections.shuffle(tokens, new Random(writer));
        return tokens;
    }

    private void sell(Resource resource, long token) {
        transaction.executeWithoutResult(status -> {
            check(resource, token);
            recordSale(resource, token);
        });
    }

    private void check(Resource resource, long token) {
        guard.check(resource, new FencingToken(token));
    }

    private void recordSale(Resource resource, long token) {
        jdbc.update("insert into sale (seat, token) values (?, ?)", resource.toString(), token);
    }

    private List<Long> sales(Resource resource) {
        return jdbc.queryForList("select token from sale where seat = ? order by id", Long.class, resource.toString());
    }
}
