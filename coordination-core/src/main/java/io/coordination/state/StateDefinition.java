package io.coordination.state;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The states of an entity and the transitions between them. A definition is immutable and can be shared by any number
 * of {@link AtomicStateManager}s.
 *
 * <pre>{@code
 * StateDefinition<Order, Event> order = StateDefinition.<Order, Event>named("order")
 *         .initial(RESERVED)
 *         .ends(ISSUED, EXPIRED)
 *         .transition(RESERVED, PAID, pay -> pay.on(PAY).when("the card is valid", card::isValid).then("charge",
 *                 card::charge, card::refund))
 *         .transition(RESERVED, EXPIRED, expire -> expire.on(TIME_OUT))
 *         .transition(PAID, ISSUED, issue -> issue.on(PRINT).then("print", printer::print))
 *         .build();
 * }</pre>
 *
 * @param <S> the state type, which must implement {@code equals}, such as an enum
 * @param <E> the event type: an enum, or {@code Void} if target states are requested directly
 */
public final class StateDefinition<S, E> {

    private final String name;
    private final S initial;
    private final Set<S> ends;

    /** Keyed by source state, in the order in which they are tried. */
    private final Map<S, List<Transition<S, E>>> transitions;

    private final boolean hasTimeouts;
    final StateNames<S> stateNames;
    final boolean ignoresRepeatedStates;

    /** Equal on all instances that have the same states and transitions. */
    final String digest;

    StateDefinition(
            String name,
            S initial,
            Set<S> ends,
            Map<S, List<Transition<S, E>>> transitions,
            boolean ignoresRepeatedStates) {
        this.name = name;
        this.initial = initial;
        this.ends = ends;
        this.transitions = transitions;
        this.ignoresRepeatedStates = ignoresRepeatedStates;
        this.hasTimeouts =
                transitions.values().stream().flatMap(List::stream).anyMatch(candidate -> candidate.after() != null);
        this.stateNames = new StateNames<>(states());
        this.digest = StateNames.toNameBasedUuid(toMermaid(value -> String.valueOf(StateNames.nameOf(value))));
    }

    public static <S, E> StateDefinitionBuilder<S, E> named(String name) {
        return new StateDefinitionBuilder<>(name);
    }

    public String name() {
        return name;
    }

    public S initial() {
        return initial;
    }

    /** {@return all states, starting with the initial state} */
    public Set<S> states() {
        return transitions.keySet();
    }

    public Set<S> ends() {
        return ends;
    }

    /** {@return whether any transition happens {@linkplain TransitionBuilder#after after a duration}} */
    public boolean hasTimeouts() {
        return hasTimeouts;
    }

    /** Returns the different durations of the state's timeouts, in ascending order. */
    List<Duration> timeoutsIn(S state) {
        return transitionsFrom(state).stream()
                .flatMap(candidate -> Stream.ofNullable(candidate.after()))
                .distinct()
                .sorted()
                .toList();
    }

    boolean hasRecoveries() {
        return transitions.values().stream().flatMap(List::stream).anyMatch(candidate -> candidate.recovery() != null);
    }

    List<Transition<S, E>> transitionsFrom(S state) {
        return transitions.getOrDefault(state, List.of());
    }

    /** {@return a Mermaid state diagram, for use in Markdown} */
    public String toMermaid() {
        return toMermaid(String::valueOf);
    }

    private String toMermaid(Function<Object, String> formatter) {
        Map<S, String> ids = new LinkedHashMap<>();
        states().forEach(state -> ids.put(state, "s" + ids.size()));
        StringBuilder text = new StringBuilder("stateDiagram-v2\n");
        ids.forEach((state, id) -> text.append("    " + id + " : " + sanitize(formatter.apply(state)) + "\n"));
        text.append("    [*] --> " + ids.get(initial) + "\n");
        transitions.forEach((fromState, outgoingTransitions) -> outgoingTransitions.forEach(outgoing -> text.append(
                "    " + ids.get(fromState) + " --> " + ids.get(outgoing.to()) + label(outgoing, formatter) + "\n")));
        ends.forEach(end -> text.append("    " + ids.get(end) + " --> [*]\n"));
        return text.toString();
    }

    private static <S, E> String label(Transition<S, E> transition, Function<Object, String> formatter) {
        String conditions =
                transition.conditions().stream().map(Transition.Condition::name).collect(Collectors.joining(" and "));
        @Nullable E event = transition.event();
        String label = (event == null ? "" : formatter.apply(event))
                + (transition.after() == null ? "" : (event == null ? "after " : " or after ") + transition.after())
                + (conditions.isEmpty() ? "" : " [" + conditions + "]");
        return label.isBlank() ? "" : " : " + sanitize(label.strip());
    }

    /** Removes the characters that have a special meaning in Mermaid. */
    private static String sanitize(String text) {
        return text.replaceAll("[:;#\\p{Cntrl}]", " ");
    }

    @Override
    public String toString() {
        return "StateDefinition " + name + " " + states();
    }
}
