package io.coordination.jdbc.internal.dialect;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.DataSourceUtils;

/**
 * Notices without a round trip that MariaDB or MySQL has rolled back a transaction. They do so only with an error, which
 * passes through these proxies even if the application catches it.
 */
public final class RollbackObserver {

    /** One statement that neither sets a savepoint nor ends the transaction or a part of it. */
    public static final Pattern DATA_STATEMENT =
            Pattern.compile("(?i)\\s*+(select|insert|update|delete|merge|with)\\b[^;]*+");

    /** The types that get a proxy, because each leads back to the connection. */
    public static final Set<Class<?>> PROXIED_TYPES = Set.of(
            ConnectionProxy.class,
            DatabaseMetaData.class,
            Statement.class,
            PreparedStatement.class,
            CallableStatement.class,
            ResultSet.class);

    private static final StackWalker STACK = StackWalker.getInstance(
            Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

    public interface Listener {

        void onRollback();

        /** Called before a use of the connection whose rollback could not be noticed. */
        void beforeUnobservedUse() throws SQLException;
    }

    private final Connection connection;
    private final Listener listener;
    private final Connection observed;

    public RollbackObserver(Connection connection, Listener listener) {
        this.connection = connection;
        this.listener = listener;
        this.observed = (Connection) wrap(ConnectionProxy.class, connection, null);
    }

    public Connection proxy() {
        return observed;
    }

    /**
     * Returns the proxy only to Spring's JDBC support. Other code may need the pool's own object, for example to evict
     * it. It gets that object, after the listener has been told.
     */
    public Connection forCaller() throws SQLException {
        boolean isSpring = STACK.walk(frames -> frames.dropWhile(RollbackObserver::passesConnectionOn)
                .limit(1)
                .anyMatch(frame -> frame.getClassName().startsWith("org.springframework.jdbc.")));
        return isSpring ? observed : expose();
    }

    private static boolean passesConnectionOn(StackWalker.StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return type == DataSourceUtils.class
                || type == RollbackObserver.class
                || type == Handler.class
                || ConnectionHolder.class.isAssignableFrom(type)
                || Proxy.isProxyClass(type);
    }

    private Connection expose() throws SQLException {
        listener.beforeUnobservedUse();
        return connection;
    }

    /** Returns the connection behind Spring's proxies and this one, for a caller that runs no statement. */
    static Connection bypass(Connection connection) {
        for (Connection next = connection; next instanceof ConnectionProxy proxy; next = proxy.getTargetConnection()) {
            if (proxy instanceof Proxy && Proxy.getInvocationHandler(proxy) instanceof Handler handler) {
                return (Connection) handler.target;
            }
        }
        return connection;
    }

    private Object wrap(Class<?> type, Object target, @Nullable Object creator) {
        return Proxy.newProxyInstance(
                RollbackObserver.class.getClassLoader(), new Class<?>[] {type}, new Handler(target, creator));
    }

    /**
     * A procedure may handle an error itself, a batch reports only one, and a streamed or updatable result has its own.
     * A requested rollback causes none. A savepoint counts too, because it must not enclose a later marker.
     */
    private static boolean mayHideRollback(Object target, String method, @Nullable Object argument)
            throws SQLException {
        return switch (method) {
            case "unwrap", "prepareCall", "executeBatch", "executeLargeBatch", "rollback", "setSavepoint" -> true;
            case "prepareStatement", "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                (argument instanceof String sql && !DATA_STATEMENT.matcher(sql).matches())
                        || (target instanceof Statement statement
                                && (statement.getFetchSize() != 0
                                        || statement.getResultSetConcurrency() == ResultSet.CONCUR_UPDATABLE));
            default -> false;
        };
    }

    private boolean hasRolledBack(SQLException failure) {
        for (Throwable each : failure) {
            if (each instanceof SQLException error
                    && (SqlErrors.endsMySqlTransaction(error)
                            || (SqlErrors.isLockTimeout(error) && rollsBackOnTimeout()))) {
                return true;
            }
        }
        return false;
    }

    private boolean rollsBackOnTimeout() {
        try (Statement statement = connection.createStatement();
                ResultSet setting = statement.executeQuery("select @@innodb_rollback_on_timeout")) {
            return !setting.next() || setting.getBoolean(1);
        } catch (SQLException unknown) {
            return true;
        }
    }

    private final class Handler implements InvocationHandler {

        private final Object target;

        /** The proxy that has returned this one. */
        private final @Nullable Object creator;

        Handler(Object target, @Nullable Object creator) {
            this.creator = creator;
            this.target = target;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
                throws Throwable {
            Object first = arguments == null ? null : arguments[0];
            if (method.getName().equals("equals")) {
                return first == proxy || target.equals(first);
            }
            if (method.getDeclaringClass() == ConnectionProxy.class) {
                return expose();
            }
            if (method.getDeclaringClass() != ResultSet.class && mayHideRollback(target, method.getName(), first)) {
                listener.beforeUnobservedUse();
            }
            try {
                Object result = method.invoke(target, arguments);
                return result == null || !method.getReturnType().isInterface()
                        ? result
                        : observeResult(proxy, method.getReturnType(), result);
            } catch (InvocationTargetException failure) {
                if (failure.getCause() instanceof SQLException error && hasRolledBack(error)) {
                    listener.onRollback();
                }
                throw failure.getCause();
            }
        }

        private Object observeResult(Object proxy, Class<?> type, Object result) throws SQLException {
            if (type == Connection.class) {
                return forCaller();
            }
            if (type == Statement.class && creator instanceof Statement) {
                return creator;
            }
            return PROXIED_TYPES.contains(type) ? wrap(type, result, proxy) : result;
        }
    }
}
