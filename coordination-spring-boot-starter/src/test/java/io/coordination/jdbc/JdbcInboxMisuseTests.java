package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.causal.MessageId;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.support.JdbcTransactionManager;

class JdbcInboxMisuseTests {

    private static final MessageId MESSAGE = new MessageId(new ProcessId("box-b", 17), 1);

    private final DataSource dataSource = h2DataSource();
    private final AtomicBoolean handled = new AtomicBoolean();

    @Test
    void transactionManagerOfAnotherDataSourceIsRejected() {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(h2DataSource()), "box-a");

        assertThatIllegalStateException()
                .isThrownBy(() -> inbox.handleOnce("board", MESSAGE, () -> handled.set(true)))
                .withMessageContaining("box-b/17#1")
                .withMessageContaining("does not use the inbox's data source")
                .withMessageContaining("Configure the inbox with the transaction manager of its data source");
        assertThat(handled).isFalse();
    }

    @Test
    void missingTableErrorNamesTheScript() {
        JdbcInbox inbox = new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), "box-a");

        assertThatIllegalStateException()
                .isThrownBy(() -> inbox.handleOnce("board", MESSAGE, () -> handled.set(true)))
                .withMessageContaining("coordination_inbox")
                .withMessageContaining("io/coordination/jdbc/h2/R__coordination_tables.sql")
                .withMessageContaining("coordination.jdbc.initialize-schema=always");
        assertThat(handled).isFalse();
    }

    @Test
    void invalidReceiverIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new JdbcInbox(dataSource, new JdbcTransactionManager(dataSource), " "));
    }

    @Test
    void invalidTableNameIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new InboxTable("inbox; drop table seat"))
                .withMessageContaining("an inbox table must begin with a letter");
    }

    private static DataSource h2DataSource() {
        JdbcDataSource h2DataSource = new JdbcDataSource();
        h2DataSource.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        return h2DataSource;
    }
}
