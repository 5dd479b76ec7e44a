package io.coordination.spring.internal.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Calls a listener before each statement and commit on the connections of a pool. */
public final class ObservedDataSource extends DelegatingDataSource {

    /** Receives the SQL of a prepared statement, and otherwise the name of the JDBC method. */
    public final ThreadLocal<Consumer<String>> listener;

    public ObservedDataSource(DataSource pool) {
        this(pool, ThreadLocal.withInitial(() -> sql -> {}));
    }

    ObservedDataSource(DataSource target, ThreadLocal<Consumer<String>> listener) {
        super(target);
        this.listener = listener;
    }

    /** Returns a data source whose kind the starter does not know, so that it cannot open connections of its own. */
    public static DataSource hide(DataSource pool) {
        return new AbstractDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return pool.getConnection();
            }

            @Override
            public Connection getConnection(String user, String password) throws SQLException {
                return getConnection();
            }
        };
    }

    @Override
    public Connection getConnection() throws SQLException {
        return (Connection) observe(Connection.class, super.getConnection(), "");
    }

    private Object observe(Class<?> type, Object target, String sql) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    String name = method.getName();
                    if (name.equals("equals")) {
                        return proxy == arguments[0];
                    }
                    if (name.startsWith("execute") || name.equals("commit")) {
                        listener.get().accept(sql.isEmpty() ? name : sql);
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Statement && !name.equals("unwrap")
                                ? observe(
                                        method.getReturnType(),
                                        result,
                                        name.startsWith("prepare") ? (String) arguments[0] : "")
                                : result;
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                });
    }
}
