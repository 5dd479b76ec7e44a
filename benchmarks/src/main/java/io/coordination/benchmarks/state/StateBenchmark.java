package io.coordination.benchmarks.state;

import com.github.oxo42.stateless4j.StateMachine;
import io.coordination.benchmarks.state.DoorStateMachines.Event;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateManagers;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.springframework.messaging.support.MessageBuilder;
import reactor.core.publisher.Mono;

/** Measures two transitions of an example state machine: opening a door and closing it again. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class StateBenchmark {

    private final ReentrantLock lock = new ReentrantLock(true);
    private final StateMachine<DoorStateMachines.State, Event> statelessMachine = DoorStateMachines.createStateless4j();
    private final StateManagers managers = StateManagers.create();
    private final AtomicStateManager<DoorStateMachines.State, Event> manager =
            DoorStateMachines.createStateManager(managers);
    private final org.springframework.statemachine.StateMachine<DoorStateMachines.State, Event> springMachine;

    public StateBenchmark() {
        try {
            springMachine = DoorStateMachines.createSpringStatemachine();
        } catch (Exception e) {
            throw new IllegalStateException("Spring Statemachine failed to start.", e);
        }
    }

    @Benchmark
    public Object statelessUnderLock() {
        fireStateless(Event.OPEN);
        fireStateless(Event.CLOSE);
        return statelessMachine.getState();
    }

    private void fireStateless(Event event) {
        lock.lock();
        try {
            statelessMachine.fire(event);
        } finally {
            lock.unlock();
        }
    }

    @Benchmark
    public Object stateManager() throws InterruptedException {
        manager.fire(Event.OPEN).orThrow();
        return manager.fire(Event.CLOSE).orThrow();
    }

    @Benchmark
    public @Nullable Object springStatemachine() {
        fireSpring(Event.OPEN);
        return fireSpring(Event.CLOSE);
    }

    private @Nullable Object fireSpring(Event event) {
        return springMachine
                .sendEvent(Mono.just(MessageBuilder.withPayload(event).build()))
                .count()
                .block();
    }
}
