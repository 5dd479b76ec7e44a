package io.coordination.jdbc;

import io.coordination.ProcessId;
import io.coordination.discovery.Mailbox;
import io.coordination.redis.RedisMailbox;
import io.coordination.support.server.RealRedis;
import io.coordination.test.MailboxContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource({"H2", "POSTGRESQL", "MARIADB", "MYSQL", "REDIS"})
@Tag("integration")
class MailboxContractTests extends MailboxContract {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final MailboxTable TABLE = new MailboxTable("mailbox_contract");

    private final String store;
    private final List<Runnable> closers = new ArrayList<>();

    MailboxContractTests(String store) {
        this.store = store;
    }

    @Override
    protected Mailbox mailbox() {
        Mailbox mailbox = create();
        // A mailbox waits for its subscription before it sends
        mailbox.send(List.of(new Mailbox.Packet("0".repeat(32), "ready")));
        return mailbox;
    }

    private Mailbox create() {
        if (store.equals("REDIS")) {
            RedisMailbox mailbox = new RedisMailbox(RealRedis.connections(), "contract");
            mailbox.start();
            closers.add(mailbox::stop);
            return mailbox;
        }
        RealDatabase database = RealDatabase.valueOf(store);
        RealDatabase.runScript(
                database.dataSource(),
                MailboxTable.SCRIPT,
                sql -> sql.replace(MailboxTable.DEFAULT_NAME, TABLE.name()));
        if (database != RealDatabase.POSTGRESQL) {
            return new TableMailbox(database.dataSource(), TABLE, TIMEOUT);
        }
        PostgresWakeUps notifications = new PostgresWakeUps(
                database.dataSource(), database.unpooledDataSource(), new ProcessId("web", 1), TIMEOUT);
        closers.add(notifications::close);
        return notifications.mailbox(TABLE, () -> {});
    }

    @AfterEach
    void close() {
        closers.forEach(Runnable::run);
    }
}
