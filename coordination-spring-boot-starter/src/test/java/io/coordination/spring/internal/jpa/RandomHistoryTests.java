package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.coordination.annotation.WithLock;
import io.coordination.jdbc.StoreSource;
import io.coordination.spring.internal.transaction.Entities.Account;
import io.coordination.spring.internal.transaction.Entities.Card;
import io.coordination.spring.internal.transaction.Entities.Counters;
import io.coordination.spring.internal.transaction.Server;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.spring.internal.transaction.Shop.Access;
import jakarta.persistence.FlushModeType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Transactional;

/**
 * Interleaves random reads, changes and locks of two persistence contexts. Each change adds to what it has read, so
 * after each commit the rows must equal the sums of all committed changes. A request locks each row that it writes, but
 * may have changed it before. A commit may be refused only after a conflict.
 *
 * <p>{@code -Dhistories=600} runs more seeds.
 */
@Tag("system")
class RandomHistoryTests {

    private static final int HISTORIES = Integer.getInteger("histories", 20);
    private static final int STEPS = 40;

    /** More entities than one lock re-reads. */
    private static final int CROWD = 1_050;

    static class Locks {
        @WithLock(name = "account", key = "#p0", fenced = true)
        @Transactional
        public void run(List<String> keys, Runnable work) {
            work.run();
        }
    }

    @ParameterizedTest
    @StoreSource({"POSTGRESQL", "MARIADB", "MYSQL"})
    void eachHistoryIsSerialOrHasAnException(Server server) {
        try (Shop shop = Shop.start(server.createDatabase(), Access.JPA, List.of(Locks.class))) {
            shop.outside.update(IntStream.range(0, CROWD)
                    .mapToObj(id -> "(" + id + ")")
                    .collect(Collectors.joining(", ", "insert into card (id) values ", "")));
            int commits = 0;
            int refusals = 0;
            for (int seed = 0; seed < HISTORIES; seed++) {
                History history = new History(shop, seed);
                assertThatNoException().as(() -> history.log.toString()).isThrownBy(history::run);
                commits += history.commits;
                refusals += history.refusals;
            }
            assertThat(refusals).isPositive().isLessThan(commits);
        }
    }

    private record Row(Class<? extends Counters> type, long id) {}

    /** The committed state of a row, or the changes to it that a request has yet to commit. */
    private record Sums(int balance, int visits, Set<Integer> tags) {
        static final Sums NONE = new Sums(0, 0, Set.of());

        Sums plus(Sums other) {
            Set<Integer> all = new HashSet<>(tags);
            all.addAll(other.tags);
            return new Sums(balance + other.balance, visits + other.visits, all);
        }
    }

    private static final class History {
        final StringBuilder log = new StringBuilder();
        int commits;
        int refusals;

        private final Shop shop;
        private final Random random;
        private final List<Row> rows;
        private final Map<Row, Sums> committed = new HashMap<>();

        History(Shop shop, int seed) {
            this.shop = shop;
            this.random = new Random(seed * 0x9E3779B97F4A7C15L);
            long card = Shop.newId();
            shop.outside.update("insert into card (id) values (?)", card);
            rows = List.of(
                    new Row(Account.class, shop.createAccount()),
                    new Row(Account.class, shop.createAccount()),
                    new Row(Card.class, card));
            log.append("seed ").append(seed);
        }

        void run() {
            try (Request first = new Request("A");
                    Request second = new Request("B")) {
                for (int i = 0; i < STEPS; i++) {
                    Request request = random.nextBoolean() ? first : second;
                    Request other = request.equals(first) ? second : first;
                    int before = commits;
                    request.onItsThread(request::step);
                    other.isOvertaken |= commits > before;
                }
            }
        }

        private Sums read(Row row) {
            List<Integer> tags =
                    shop.outside.queryForList("select name from tag where account = ?", Integer.class, row.id());
            return Objects.requireNonNull(shop.outside.queryForObject(
                    "select balance, visits from " + (row.type() == Card.class ? "card" : "account") + " where id = ?",
                    (values, index) -> new Sums(values.getInt(1), values.getInt(2), Set.copyOf(tags)),
                    row.id()));
        }

        /** A thread with a persistence context that stays open between its transactions. */
        private final class Request implements AutoCloseable {
            private final String name;
            private final ExecutorService thread = Executors.newSingleThreadExecutor();
            private final PlatformTransactionManager transactions = shop.bean(PlatformTransactionManager.class);
            private final Runnable closeContext =
                    CompletableFuture.supplyAsync(shop::openInView, thread).join();
            private final Map<Row, Counters> loaded = new HashMap<>();
            private final Map<Row, Sums> pending = new HashMap<>();
            private @Nullable TransactionStatus outer;

            /** Whether the request has done something that a lock cannot always repair. */
            private boolean hasRisk;

            private boolean isCrowded;

            /** Whether the other request has committed since this one was last refused. */
            boolean isOvertaken;

            Request(String name) {
                this.name = name;
            }

            void onItsThread(Runnable work) {
                CompletableFuture.runAsync(work, thread).join();
            }

            void step() {
                Row row = rows.get(random.nextInt(rows.size()));
                int choice = random.nextInt(100);
                log.append('\n')
                        .append(name)
                        .append(", row ")
                        .append(rows.indexOf(row))
                        .append(':');
                if (choice < 30) {
                    log.append(" read");
                    if (find(row) instanceof Account account && random.nextBoolean()) {
                        log.append(" with tags");
                        Hibernate.initialize(account.tags);
                    }
                } else if (choice < 42) {
                    change(row);
                    hasRisk = true;
                } else if (choice < 54 && outer == null) {
                    boolean hasSnapshot = random.nextBoolean();
                    log.append(hasSnapshot ? " begin with a snapshot" : " begin");
                    outer = transactions.getTransaction(shop.transaction(
                            hasSnapshot
                                    ? TransactionDefinition.ISOLATION_REPEATABLE_READ
                                    : TransactionDefinition.ISOLATION_READ_COMMITTED));
                    hasRisk |= hasSnapshot;
                } else if (choice == 99) {
                    log.append(" load a crowd");
                    shop.entities()
                            .createQuery("from card where id < " + CROWD, Card.class)
                            .setFlushMode(FlushModeType.COMMIT)
                            .getResultList();
                    isCrowded = true;
                } else {
                    lockAndCommit(row);
                }
            }

            private Counters find(Row row) {
                Counters entity = shop.entities().find(row.type(), row.id());
                loaded.put(row, entity);
                return entity;
            }

            private void change(Row row) {
                boolean usesReference = loaded.containsKey(row) && random.nextBoolean();
                Counters entity = usesReference ? Objects.requireNonNull(loaded.get(row)) : find(row);
                int choice = random.nextInt(4);
                Sums change;
                if (choice == 0 && entity instanceof Account account) {
                    // Two requests choose the same number only if one has missed the tag of the other
                    int tag = account.tags.size();
                    account.tags.add(tag);
                    change = new Sums(0, 0, Set.of(total(row).tags().size()));
                } else if (choice == 1) {
                    entity.visits++;
                    change = new Sums(0, 1, Set.of());
                } else {
                    entity.balance++;
                    change = new Sums(1, 0, Set.of());
                }
                log.append(usesReference ? " change the loaded entity by " : " find and change by ")
                        .append(change);
                pending.merge(row, change, Sums::plus);
            }

            private Sums total(Row row) {
                return committed.getOrDefault(row, Sums.NONE).plus(pending.getOrDefault(row, Sums.NONE));
            }

            private void lockAndCommit(Row row) {
                log.append(" lock,");
                // A key differs from the id, so that its entity is not re-read before the others
                List<String> keys = Stream.concat(Stream.of(row), pending.keySet().stream())
                        .map(written -> "key " + written.id())
                        .toList();
                try {
                    shop.bean(Locks.class).run(keys, () -> change(row));
                    if (outer != null) {
                        transactions.commit(outer);
                    }
                    pending.forEach((changed, change) -> committed.merge(changed, change, Sums::plus));
                    commits++;
                } catch (ConcurrencyFailureException refusal) {
                    log.append(" refused: ").append(refusal.getMessage());
                    assertThat(isOvertaken && (hasRisk || isCrowded))
                            .as("a reason for the refusal")
                            .isTrue();
                    rollBack();
                    shop.entities().clear();
                    loaded.clear();
                    isCrowded = false;
                    isOvertaken = false;
                    refusals++;
                }
                outer = null;
                hasRisk = false;
                pending.clear();
                for (Row each : rows) {
                    assertThat(read(each)).as("row %d", rows.indexOf(each)).isEqualTo(total(each));
                }
            }

            private void rollBack() {
                if (outer != null && !outer.isCompleted()) {
                    transactions.rollback(outer);
                }
            }

            @Override
            public void close() {
                onItsThread(() -> {
                    rollBack();
                    closeContext.run();
                });
                thread.shutdown();
            }
        }
    }
}
