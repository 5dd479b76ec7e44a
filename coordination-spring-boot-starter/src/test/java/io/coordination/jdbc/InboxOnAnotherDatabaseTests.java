package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.coordination.ProcessId;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageId;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** The starter has no marker for HSQLDB, so there the inbox checks its own row. */
class InboxOnAnotherDatabaseTests {

    @Test
    void messageIsNotHandledIfItsTransactionWasRolledBack() throws Exception {
        DataSource database = new DriverManagerDataSource("jdbc:hsqldb:mem:inbox");
        new ResourceDatabasePopulator(new ClassPathResource(InboxTable.SCRIPT)).execute(database);
        Inbox inbox = new JdbcInbox(database, new JdbcTransactionManager(database), "box-a");
        MessageId message = new MessageId(new ProcessId("box-b", 17), 1);

        assertThatIllegalStateException()
                .isThrownBy(
                        () -> inbox.handleOnce("board", message, () -> new JdbcTemplate(database).execute("rollback")))
                .withMessageContaining("counts as not handled");

        assertThat(inbox.handleOnce("board", message, () -> {})).isTrue();
        assertThat(inbox.handleOnce("board", message, () -> {})).isFalse();
    }
}
