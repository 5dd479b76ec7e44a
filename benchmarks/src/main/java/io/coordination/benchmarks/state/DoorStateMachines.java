package io.coordination.benchmarks.state;

import com.github.oxo42.stateless4j.StateMachineConfig;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import org.springframework.statemachine.StateMachine;
import org.springframework.statemachine.config.StateMachineBuilder;

/** Creates the same example state machine, a door that opens and closes, with each of the compared libraries. */
final class DoorStateMachines {

    enum State {
        CLOSED,
        OPENED
    }

    enum Event {
        OPEN,
        CLOSE
    }

    private static final StateDefinition<State, Event> DEFINITION = StateDefinition.<State, Event>named("door")
            .initial(State.CLOSED)
            .transition(State.CLOSED, State.OPENED, transition -> transition.on(Event.OPEN))
            .transition(State.OPENED, State.CLOSED, transition -> transition.on(Event.CLOSE))
            .build();

    private static final StateMachineConfig<State, Event> CONFIG = config();

    private DoorStateMachines() {}

    static AtomicStateManager<State, Event> createStateManager(StateManagers managers) {
        return managers.start(DEFINITION);
    }

    static com.github.oxo42.stateless4j.StateMachine<State, Event> createStateless4j() {
        return new com.github.oxo42.stateless4j.StateMachine<>(State.CLOSED, CONFIG);
    }

    private static StateMachineConfig<State, Event> config() {
        StateMachineConfig<State, Event> config = new StateMachineConfig<>();
        config.configure(State.CLOSED).permit(Event.OPEN, State.OPENED);
        config.configure(State.OPENED).permit(Event.CLOSE, State.CLOSED);
        return config;
    }

    static StateMachine<State, Event> createSpringStatemachine() throws Exception {
        StateMachineBuilder.Builder<State, Event> builder = StateMachineBuilder.builder();
        builder.configureStates().withStates().initial(State.CLOSED).state(State.OPENED);
        builder.configureTransitions()
                .withExternal()
                .source(State.CLOSED)
                .target(State.OPENED)
                .event(Event.OPEN)
                .and()
                .withExternal()
                .source(State.OPENED)
                .target(State.CLOSED)
                .event(Event.CLOSE);
        StateMachine<State, Event> machine = builder.build();
        machine.startReactively().block();
        return machine;
    }
}
