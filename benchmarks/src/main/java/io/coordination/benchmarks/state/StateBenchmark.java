package io.coordination.benchmarks.state;

import com.github.oxo42.stateless4j.StateMachine;
import io.coordination.benchmarks.state.Door.Event;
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
    private final StateMachine<Door.State, Event> stateless = Door.stateless();
    private final StateManagers managers = StateManagers.create();
    private final AtomicStateManager<Door.State, Event> manager = Door.stateManager(managers);
    private final org.springframework.statemachine.StateMachine<Door.State, Event> spring;

    public StateBenchmark() {
        try {
            spring = Door.spring();
        } catch (Exception e) {
            throw new IllegalStateException("Spring Statemachine failed to start.", e);
        }
    }

    @Benchmark
    public Object statelessUnderLock() {
        fireStateless(Event.OPEN);
        fireStateless(Event.CLOSE);
        return stateless.getState();
    }

    private void fireStateless(Event event) {
        lock.lock();
        try {
            stateless.fire(event);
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
        return spring.sendEvent(Mono.just(MessageBuilder.withPayload(event).build()))
                .count()
                .block();
    }
}
