package io.coordination.tutorial;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.Semaphore;
import org.h2.api.Trigger;
import org.h2.tools.Server;

/**
 * The tutorial's H2 server. It can pause purchases between the payment and saving the order, so that tests of a race or
 * a kill do not depend on timing.
 */
final class Database implements AutoCloseable {

    private static final Semaphore GATE = new Semaphore(1);

    /** Blocks an insert while the gate is closed. H2 instantiates the trigger by its class name. */
    public static final class GateTrigger implements Trigger {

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

    /**
     * Pauses inserts of orders until {@link #resumeOrderInserts()} is called. The shop must already have created its
     * tables.
     */
    void pauseOrderInserts() throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:shop", "shop", "shop");
                Statement statement = connection.createStatement()) {
            statement.execute("create trigger if not exists gate before insert on orders for each row call '%s'"
                    .formatted(GateTrigger.class.getName()));
        }
        GATE.acquireUninterruptibly();
    }

    void whileUnreachable(Runnable action) throws SQLException {
        server.stop();
        try {
            action.run();
        } finally {
            server.start();
        }
    }

    int pausedInsertCount() {
        return GATE.getQueueLength();
    }

    void resumeOrderInserts() {
        GATE.release();
    }

    @Override
    public void close() {
        resumeOrderInserts();
        server.stop();
    }
}
