package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that a stored state keeps its identity across instances in which its {@code toString} differs. */
class StateIdentityTests {

    /** The locale that the states include in their {@code toString}. */
    private static Locale locale = Locale.ENGLISH;

    private final MemoryStateStore store = new MemoryStateStore();
    private final StateManagers managers = StateManagers.create();
    private final SharedStates sharedStates = new SharedStates(managers, store);
    private final List<String> undone = new ArrayList<>();

    private enum Labelled {
        NEW,
        PAID,
        PACKED;

        @Override
        public String toString() {
            return this == NEW ? "new" : "in progress, " + locale;
        }
    }

    private sealed interface Phase {

        record New() implements Phase {}

        record Waiting(Labelled step, int days) implements Phase {
            @Override
            public String toString() {
                return "waiting, " + locale;
            }
        }
    }

    private static final class Constant {
        private static final Constant NEW = new Constant();
        private static final Constant PAID = new Constant();
        private static final Constant PACKED = new Constant();
    }

    static Stream<List<Object>> states() {
        return Stream.of(
                List.of(Labelled.NEW, Labelled.PAID, Labelled.PACKED),
                List.of(new Phase.New(), new Phase.Waiting(Labelled.PAID, 1), new Phase.Waiting(Labelled.PACKED, 1)),
                List.of(Constant.NEW, Constant.PAID, Constant.PACKED),
                List.of("new", "x".repeat(300) + 1, "x".repeat(300) + 2),
                List.of(1, 2, 3));
    }

    @AfterEach
    void close() {
        locale = Locale.ENGLISH;
        managers.close();
    }

    private AtomicStateManager<Object, String> order(List<Object> states, TransitionBuilder.Work<Object, String> pack) {
        return sharedStates.of(
                StateDefinition.<Object, String>named("order")
                        .initial(states.get(0))
                        .transition(states.get(0), states.get(1))
                        .transition(
                                states.get(1),
                                states.get(2),
                                transition -> transition
                                        .then("pack", pack)
                                        .recover(Duration.ofNanos(1), context -> undone.add("packing")))
                        .build(),
                "17");
    }

    @ParameterizedTest
    @MethodSource("states")
    void storedStateIsRestoredInAnyLocale(List<Object> states) throws Exception {
        order(states, context -> {}).transitionTo(states.get(1)).orThrow();
        locale = Locale.GERMAN;
        assertThat(order(states, context -> {}).state()).isEqualTo(states.get(1));

        order(states, context -> {}).transitionTo(states.get(2)).orThrow();
        locale = Locale.ENGLISH;
        assertThat(order(states, context -> {}).state()).isEqualTo(states.get(2));
    }

    @ParameterizedTest
    @MethodSource("states")
    void transitionOfADeadInstanceIsRecovered(List<Object> states) throws Exception {
        order(states, context -> {}).transitionTo(states.get(1)).orThrow();
        assertThat(order(states, context -> store.isUnavailable = true)
                        .transitionTo(states.get(2))
                        .status())
                .isEqualTo(TransitionStatus.UNKNOWN);
        store.isUnavailable = false;

        locale = Locale.GERMAN;
        assertThat(order(states, context -> {}).state()).isEqualTo(states.get(1));
        assertThat(undone).containsExactly("packing");
    }

    @Test
    void indistinguishableStatesCannotBeShared() {
        Object nameless = new Object();
        StateDefinition<Object, String> order = StateDefinition.<Object, String>named("order")
                .initial(nameless)
                .transition(nameless, Labelled.PAID)
                .transition(Labelled.PAID, "PAID")
                .build();

        assertThat(managers.start(order).state()).isEqualTo(nameless);
        assertThatExceptionOfType(InvalidDefinitionException.class)
                .isThrownBy(() -> sharedStates.of(order, "17"))
                .withMessageContaining("java.lang.Object@")
                .withMessageContaining("has no name by which other instances can identify it")
                .withMessageContaining("two states are called PAID");
    }
}
