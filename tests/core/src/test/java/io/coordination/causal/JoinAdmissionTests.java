package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.causal.Instances.Instance;
import io.coordination.causal.MessagesStatus.State;
import io.coordination.causal.internal.MessageLog;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A new instance joins only when the log says that every publisher broadcasts its durable messages. */
class JoinAdmissionTests {

    @Test
    void newInstanceWaitsUntilItIsAdmitted() {
        assertThat(statesBeforeAndAfterAdmission()).containsExactly(State.JOINING, State.JOINED);
        assertThat(Mutant.of(PeerSynchronizer.class, "log.admit(from)", "true")
                        .run(JoinAdmissionTests::statesBeforeAndAfterAdmission))
                .containsExactly(State.JOINED, State.JOINED);
    }

    private static List<State> statesBeforeAndAfterAdmission() {
        Instances cluster = new Instances();
        AtomicBoolean isAdmitted = new AtomicBoolean();
        cluster.create("old", builder -> {
                    builder.log = logThatOnlyAdmits(isAdmitted);
                    return builder;
                })
                .start();
        cluster.awaitJoin();

        Instance newcomer = cluster.start("new");
        // Longer than any wait after which an instance would join on its own
        cluster.advance(Duration.ofSeconds(20));
        State before = newcomer.synchronizer.status().state();
        isAdmitted.set(true);
        cluster.settle();

        return List.of(before, newcomer.synchronizer.status().state());
    }

    private static MessageLog logThatOnlyAdmits(AtomicBoolean isAdmitted) {
        return (MessageLog) Proxy.newProxyInstance(
                MessageLog.class.getClassLoader(), new Class<?>[] {MessageLog.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("admit");
                    return isAdmitted.get();
                });
    }
}
