package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.lang.reflect.Constructor;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.util.ReflectionTestUtils;

/** Tests the encrypted wake-ups between the current version and the latest release on PostgreSQL. */
@Tag("system")
class ReleasedWakeUpsTests {

    private static DataSource database;

    private final Build released = Build.RELEASED;
    private final List<AutoCloseable> instances = new ArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.coordination.lock");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeAll
    static void createTables() throws Exception {
        Store store = StoreKind.POSTGRESQL.create();
        store.createTables(Build.RELEASED);
        database = (DataSource) store.connections();
    }

    @BeforeEach
    void clearLocksAndWatchLog() {
        new JdbcTemplate(database).update("delete from coordination_lock");
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void assertNoInstanceLoggedWarning() throws Exception {
        for (AutoCloseable instance : instances) {
            instance.close();
        }
        logger.detachAppender(log);
        assertThat(List.copyOf(log.list)).noneMatch(event -> event.getLevel().isGreaterOrEqual(Level.WARN));
    }

    @Test
    void releasedWaiterAndCurrentHolderWakeEachOther() throws Exception {
        assertWakeEachOther(start(Build.CURRENT), start(released));
    }

    @Test
    void currentWaiterAndReleasedHolderWakeEachOther() throws Exception {
        assertWakeEachOther(start(released), start(Build.CURRENT));
    }

    @Test
    void releasedWaiterBehindCurrentWaiterIsWoken() throws Exception {
        Instance holder = start(Build.CURRENT);
        Instance first = start(Build.CURRENT);
        Instance second = start(released);
        acquireAndEnqueueWaiters(holder, first, second);

        holder.release();
        assertThat(first.wasWoken()).isTrue();
        assertThat(second.wasWoken()).isFalse();
        assertThat(first.acquire()).isTrue();
        assertThat(second.acquire()).isFalse();

        assertHandsOver(first, second);
    }

    @Test
    void releasedWaiterAheadOfCurrentWaiterIsWoken() throws Exception {
        Instance holder = start(Build.CURRENT);
        Instance first = start(released);
        Instance second = start(Build.CURRENT);
        acquireAndEnqueueWaiters(holder, first, second);

        assertHandsOver(holder, first);
        assertHandsOver(first, second);
    }

    @Test
    void wakeUpsOfBothVersionsAreEncrypted() throws Exception {
        Instance holder = start(Build.CURRENT);
        Instance waiter = start(released);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("listen coordination_lock");

            assertWakeEachOther(holder, waiter);

            // The response to a statement delivers all earlier notifications
            statement.execute("select 1");
            assertThat(Stream.of(connection.unwrap(PGConnection.class).getNotifications())
                            .map(PGNotification::getParameter))
                    .isNotEmpty()
                    .noneMatch(text -> text.contains(NotifiedInstance.KEY));
            statement.execute("unlisten *");
        }
    }

    private static void assertWakeEachOther(Instance holder, Instance waiter) {
        acquireAndEnqueueWaiters(holder, waiter);
        assertThat(holder.wasWoken()).as("the holder is notified of the waiter").isTrue();
        assertHandsOver(holder, waiter);
    }

    private static void acquireAndEnqueueWaiters(Instance holder, Instance... waiters) {
        assertThat(holder.acquire()).isTrue();
        for (Instance waiter : waiters) {
            assertThat(waiter.acquire()).isFalse();
        }
    }

    private static void assertHandsOver(Instance holder, Instance waiter) {
        boolean unused = waiter.wasWoken();
        holder.release();
        assertThat(waiter.wasWoken()).as("the waiter is woken").isTrue();
        assertThat(waiter.acquire()).isTrue();
    }

    /** Starts an instance whose requests queue behind those of all earlier instances. */
    private Instance start(Build build) throws Exception {
        Constructor<?> constructor = build.classLoader()
                .loadClass(NotifiedInstance.class.getName())
                .getDeclaredConstructor(DataSource.class, String.class, long.class);
        constructor.setAccessible(true);
        AutoCloseable instance =
                (AutoCloseable) constructor.newInstance(database, Build.APPLICATION, instances.size() + 1L);
        instances.add(instance);
        return new Instance(instance);
    }

    /** Wraps a {@link NotifiedInstance} from any class loader. */
    private record Instance(Object target) {

        boolean acquire() {
            return Boolean.TRUE.equals(ReflectionTestUtils.invokeMethod(target, "acquire"));
        }

        void release() {
            ReflectionTestUtils.invokeMethod(target, "release");
        }

        boolean wasWoken() {
            return Boolean.TRUE.equals(ReflectionTestUtils.invokeMethod(target, "wasWoken"));
        }
    }
}
