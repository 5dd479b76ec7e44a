package io.coordination.tutorial;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Semaphore;
import org.h2.api.Trigger;
import org.h2.tools.Server;

/**
 * The H2 server of the tutorial. It can hold purchases after their payment and before their order is saved, so that a race
 * or a kill does not depend on timing.
 */
final class Database implements AutoCloseable {

    private static final Semaphore GATE = new Semaphore(1);

    /** H2 creates the trigger by its class name. */
    public static final class PassGate implements Trigger {

        @Override
        public void fire(Connection connection, Object[] oldRow, Object[] newRow) {
            GATE.acquireUninterruptibly();
            GATE.release();
        }
    }

    private final Server server;

    Database(int port) throws SQLException {
        server = Server.createTcpServer("-tcpPort", String.valueOf(port), "-ifNotExists")
                .start();
    }

    /** The shop must have created its tables. */
    void holdOrders() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:shop", "shop", "shop");
                Statement statement = connection.createStatement()) {
            statement.execute("create trigger if not exists gate before insert on orders for each row call '%s'"
                    .formatted(PassGate.class.getName()));
        }
        GATE.acquireUninterruptibly();
    }

    int heldOrders() {
        return GATE.getQueueLength();
    }

    void releaseOrders() {
        GATE.release();
    }

    @Override
    public void close() {
        releaseOrders();
        server.stop();
    }
}
