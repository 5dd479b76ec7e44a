package io.coordination.process;

import io.coordination.annotation.CausalListener;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;

/** Records the messages that {@link MessageLoad} publishes, exactly once per instance, even across restarts. */
class InboxListener {

    private final JdbcTemplate jdbc;
    private final String node;

    InboxListener(JdbcTemplate jdbc, @Value("${coordination.node-id}") String node) {
        this.jdbc = jdbc;
        this.node = node;
    }

    @CausalListener(topic = "talk", name = "inbox", exactlyOnce = true)
    void handle(String message) {
        jdbc.update("insert into handled (node, word) values (?, ?)", node, message);
    }
}
