package io.coordination.jdbc.internal.transaction;

import io.coordination.jdbc.internal.dialect.Dialect;
import io.coordination.jdbc.internal.dialect.RollbackBehavior;
import io.coordination.jdbc.internal.dialect.RollbackObserver;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a write wait for the commit, so that both share a round trip.
 *
 * <p>Meanwhile the application may set a savepoint or roll back to one, through JDBC or SQL and without Spring's
 * knowledge. So the connection behind HikariCP's handle is replaced by a proxy, which runs the write before any call
 * that could do so. With other pools, a write cannot be delayed.
 */
public final class DelayedWrite implements InvocationHandler, RollbackObserver.Listener {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.durable");
    private static final String HANDLE_CLASS = "com.zaxxer.hikari.pool.ProxyConnection";

    private static final Set<String> TRANSACTION_METHODS = Set.of(
            "createStatement",
            "prepareStatement",
            "prepareCall",
            "setSavepoint",
            "releaseSavepoint",
            "commit",
            "setAutoCommit");

    private record HandleFields(Field delegate, Field openStatements) {}

    private static final ClassValue<Optional<HandleFields>> FIELDS = new ClassValue<>() {
        @Override
        protected Optional<HandleFields> computeValue(Class<?> type) {
            Class<?> handle = type.getSuperclass();
            Field delegate = handle != null && handle.getName().equals(HANDLE_CLASS)
                    ? ReflectionUtils.findField(handle, "delegate", Connection.class)
                    : null;
            Field statements = delegate == null ? null : ReflectionUtils.findField(type, "openStatements");
            return delegate != null
                            && statements != null
                            && delegate.trySetAccessible()
                            && statements.trySetAccessible()
                    ? Optional.of(new HandleFields(delegate, statements))
                    : Optional.empty();
        }
    };

    /** The write that waits. At most one of its methods is called. */
    public interface Write {

        /** Runs the write on the given connection. */
        void run(Connection connection) throws SQLException;

        /** The application has rolled back, or has to roll back, to a time before the write. */
        void discard();
    }

    private final Connection handle;
    private final Field delegateField;
    private final Connection target;
    private final Connection proxy;
    private final Dialect dialect;
    private final Write write;
    private final TransactionConnection transaction;
    private boolean hasEnded;

    private DelayedWrite(TransactionConnection transaction, Connection handle, Field delegateField, Write write)
            throws IllegalAccessException, SQLException {
        this.handle = handle;
        this.delegateField = delegateField;
        this.target = (Connection) delegateField.get(handle);
        this.dialect = Dialect.of(handle);
        this.write = write;
        this.transaction = transaction;
        this.proxy = (Connection)
                Proxy.newProxyInstance(DelayedWrite.class.getClassLoader(), new Class<?>[] {Connection.class}, this);
    }

    /** Returns null if the caller must write at once. */
    public static @Nullable DelayedWrite tryBegin(TransactionConnection connection, Write write) {
        Connection handle = DataSourceUtils.getTargetConnection(connection.get());
        try {
            HandleFields fields = FIELDS.get(handle.getClass()).orElse(null);
            // A statement that is open already does not pass the proxy
            if (fields == null || !((List<?>) fields.openStatements().get(handle)).isEmpty()) {
                return null;
            }
            DelayedWrite delayed = new DelayedWrite(connection, handle, fields.delegate(), write);
            fields.delegate().set(handle, delayed.proxy);
            return delayed;
        } catch (IllegalAccessException | SQLException | RuntimeException | LinkageError unsupported) {
            log.debug("A write cannot be delayed until the commit on this connection", unsupported);
            return null;
        }
    }

    /** Stops observing the connection, without calling the write. Idempotent. */
    @SuppressWarnings("ReferenceEquality") // The pool replaces the connection of a handle that is closed
    public void end() {
        hasEnded = true;
        if (ReflectionUtils.getField(delegateField, handle) == proxy) {
            ReflectionUtils.setField(delegateField, handle, target);
        }
    }

    @Override
    public @Nullable Object invoke(Object self, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        Connection receiver = target;
        if (isDataStatement(method, arguments) && RollbackBehavior.of(target).isObservable()) {
            receiver = new RollbackObserver(target, this).proxy();
        } else if (TRANSACTION_METHODS.contains(method.getName())
                && !(dialect.abortsAfterFailure() && isDataStatement(method, arguments))) {
            beforeUnobservedUse();
        }
        Object result;
        try {
            result = method.invoke(receiver, arguments);
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
        if (method.getName().equals("rollback")) {
            // Any savepoint is older than the write, because setting one would have run it
            end();
            write.discard();
        }
        return result;
    }

    @Override
    public void onRollback() {
        transaction.hasRolledBack = true;
        if (!hasEnded) {
            end();
            write.discard();
        }
    }

    @Override
    public void beforeUnobservedUse() throws SQLException {
        if (hasEnded) {
            return;
        }
        end();
        if (dialect.abortsAfterFailure() && RollbackBehavior.of(handle).isAborted(handle, false)) {
            write.discard();
        } else {
            write.run(handle);
        }
    }

    /** Such a statement may overtake the write, provided that a rollback which it causes is noticed. */
    private static boolean isDataStatement(Method method, @Nullable Object @Nullable [] arguments) {
        return method.getName().equals("prepareStatement")
                && arguments != null
                && arguments[0] instanceof String sql
                && RollbackObserver.DATA_STATEMENT.matcher(sql).matches();
    }
}
