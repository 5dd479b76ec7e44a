package io.coordination.jdbc.internal.connection;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.DriverTransactionStatus;
import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Remembers what the application's connections reach. A physical connection never changes its server, but may share its
 * URL with other tenants. The questions leave the caller's transaction intact. Thread-safe.
 */
final class CallerConnections {

    /** A connection that was rejected may have got its privileges since. */
    private static final long RECHECK_AFTER_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Answer(boolean isYes, long at) {}

    private final Set<Connection> known = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final Map<Connection, String> logins = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<Connection, Map<Object, Answer>> answers = Collections.synchronizedMap(new WeakHashMap<>());

    boolean isNew(Session caller) {
        return !known.contains(physical(caller));
    }

    void add(Session caller) {
        known.add(physical(caller));
    }

    String loginOf(Session caller) {
        String login = logins.get(physical(caller));
        if (login == null) {
            login = caller.login();
            logins.put(physical(caller), login);
        }
        return login;
    }

    boolean sees(Session caller, Route route, String table) {
        Dialect dialect = route.dialect();
        return ask(
                caller,
                List.of(route.destination(), table),
                () -> caller.dialect().equals(dialect)
                        && (!dialect.isSupported()
                                || dialect.reachesTable(
                                        caller,
                                        table,
                                        String.valueOf(route.destination().catalog()))));
    }

    /** One URL may lead to several servers of a cluster, and one server may have several URLs. */
    boolean isOnServerOf(Session caller, Route route, Supplier<String> ownServer) {
        return ask(
                caller,
                route.destination(),
                () -> route.destination().url().equals(caller.url())
                        || route.dialect().serverIdentityQuery() != null
                                && serverOf(caller).equals(ownServer.get()));
    }

    static String serverOf(Session jdbc) {
        return String.valueOf(
                jdbc.queryForObject(Objects.requireNonNull(jdbc.dialect().serverIdentityQuery()), String.class));
    }

    private boolean ask(Session caller, Object question, BooleanSupplier query) {
        Map<Object, Answer> earlier = answers.computeIfAbsent(physical(caller), unused -> new ConcurrentHashMap<>());
        Answer answer = earlier.get(question);
        if (answer == null || !answer.isYes() && System.nanoTime() - answer.at() > RECHECK_AFTER_NANOS) {
            answer = new Answer(query.getAsBoolean(), System.nanoTime());
            earlier.put(question, answer);
        }
        return answer.isYes();
    }

    private static Connection physical(Session caller) {
        return DriverTransactionStatus.unwrap(caller.connection());
    }
}
