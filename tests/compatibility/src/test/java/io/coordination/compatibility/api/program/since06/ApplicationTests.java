package io.coordination.compatibility.api.program.since06;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.VectorClockManager;
import io.coordination.election.InstanceCoordinator;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionResult;
import io.coordination.state.TransitionStatus;
import io.coordination.test.AutoConfigureCoordination;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Uses the beans of the starter from code. */
@AutoConfigureCoordination
@SpringBootTest(classes = ApplicationTests.Harbor.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class ApplicationTests {

    static class Harbor {}

    @Test
    void codeJoinsAnElection(@Autowired InstanceCoordinator coordinator) {
        coordinator.join("pilot");

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(coordinator.isLeader("pilot")).isTrue());
    }

    @Test
    void vectorClockLearnsItsMembers(@Autowired VectorClockManager<String> office) {
        VectorClockManager<String> ferry = new VectorClockManager<>("ferry");

        office.processMessage(ferry.createMessage("arriving"));

        assertThat(office.clock()).isEqualTo(ferry.clock());
    }

    @Test
    void repeatedStateIsUnchanged(@Autowired StateManagers managers) throws InterruptedException {
        AtomicStateManager<String, String> gate = managers.start(StateDefinition.<String, String>named("gate")
                .initial("closed")
                .ends("open")
                .transition("closed", "open")
                .ignoreRepeatedStates()
                .build());

        TransitionResult<String> result = gate.transitionTo("closed").orThrow();

        assertThat(result.status()).isEqualTo(TransitionStatus.UNCHANGED);
        assertThat(result.isDone()).isFalse();
    }
}
