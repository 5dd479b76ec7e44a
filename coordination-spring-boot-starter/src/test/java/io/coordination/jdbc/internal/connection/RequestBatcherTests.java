package io.coordination.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

class RequestBatcherTests {

    private final List<List<String>> calls = new ArrayList<>();
    private final RequestBatcher<String, Boolean> batcher = new RequestBatcher<>(Runnable::run, 10, batch -> {
        calls.add(batch);
        if (batch.contains("while down")) {
            this.batcher.trySend("when up again", Duration.ZERO);
            throw new CannotGetJdbcConnectionException("Connection refused");
        }
        return item -> true;
    });

    @Test
    void requestThatArrivesDuringARefusedCallGetsItsOwnCall() {
        assertThatExceptionOfType(CannotGetJdbcConnectionException.class).isThrownBy(() -> batcher.send("while down"));

        assertThat(calls).containsExactly(List.of("while down"), List.of("when up again"));
    }
}
