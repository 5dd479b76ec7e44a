package io.coordination.state;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link StateDefinition}. Not thread-safe. */
public final class StateDefinitionBuilder<S, E> {

    private final String name;
    private @Nullable S initial;
    private final Set<S> ends = new LinkedHashSet<>();
    private final Set<S> legacyStates = new LinkedHashSet<>();
    private final Map<S, List<Transition<S, E>>> declared = new LinkedHashMap<>();
    private final List<AnySourceTransition<S, E>> fromAny = new ArrayList<>();
    private boolean ignoresRepeatedStates;

    private record AnySourceTransition<S, E>(Transition<S, E> transition, Set<S> except) {}

    StateDefinitionBuilder(String name) {
        if (Objects.requireNonNull(name, "name").isBlank()) {
            throw new IllegalArgumentException("The name of a state definition must not be blank.");
        }
        this.name = name;
    }

    public StateDefinitionBuilder<S, E> initial(S state) {
        initial = Objects.requireNonNull(state, "state");
        return this;
    }

    /** Sets the end states, which cannot be left. By default, the end states are those without outgoing transitions. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final StateDefinitionBuilder<S, E> ends(S... states) {
        ends.addAll(Arrays.asList(states));
        return this;
    }

    /** Declares states that stored entities may still be in, although no transition has to lead to them. */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final StateDefinitionBuilder<S, E> legacyStates(S... states) {
        legacyStates.addAll(List.of(states));
        return this;
    }

    /**
     * Adds a transition between two states. An event triggers the first of its transitions whose conditions are all
     * true.
     */
    public StateDefinitionBuilder<S, E> transition(S from, S to, UnaryOperator<TransitionBuilder<S, E>> transition) {
        Objects.requireNonNull(to, "to");
        transitionsFrom(Objects.requireNonNull(from, "from"))
                .add(transition.apply(new TransitionBuilder<>()).build(to, false));
        return this;
    }

    /** Like {@link #transition(Object, Object, UnaryOperator)}, but without an event, conditions or actions. */
    public StateDefinitionBuilder<S, E> transition(S from, S to) {
        return transition(from, to, builder -> builder);
    }

    /**
     * Adds an internal transition, which does not change the state. Its actions run, but listeners are not notified.
     */
    public StateDefinitionBuilder<S, E> internal(S state, UnaryOperator<TransitionBuilder<S, E>> transition) {
        transitionsFrom(Objects.requireNonNull(state, "state"))
                .add(transition.apply(new TransitionBuilder<>()).build(state, true));
        return this;
    }

    /**
     * Adds a transition from every state other than the end states, {@code to} and {@code except}. Transitions with an
     * explicit source state are tried first.
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    public final StateDefinitionBuilder<S, E> transitionFromAny(
            S to, UnaryOperator<TransitionBuilder<S, E>> transition, S... except) {
        Set<S> excluded = new LinkedHashSet<>(Arrays.asList(except));
        excluded.add(to);
        fromAny.add(new AnySourceTransition<>(
                transition.apply(new TransitionBuilder<>()).build(to, false), excluded));
        return this;
    }

    /**
     * Answers a request for the current state with {@link TransitionStatus#UNCHANGED} instead of a failure, unless that
     * state has a transition to itself.
     */
    public StateDefinitionBuilder<S, E> ignoreRepeatedStates() {
        ignoresRepeatedStates = true;
        return this;
    }

    private List<Transition<S, E>> transitionsFrom(S state) {
        return declared.computeIfAbsent(state, key -> new ArrayList<>());
    }

    /** Returns the definition, or throws an {@link InvalidDefinitionException} that lists all problems. */
    public StateDefinition<S, E> build() {
        S initialState = initial;
        Map<S, List<Transition<S, E>>> allTransitions = allTransitions(initialState);
        List<String> problems =
                DefinitionValidator.problems(initialState, ends, legacyStates, declared, allTransitions);
        if (initialState == null || !problems.isEmpty()) {
            throw new InvalidDefinitionException(name, problems);
        }
        allTransitions.replaceAll((state, transitions) -> List.copyOf(transitions));
        // Keep the declaration order, because it is part of the digest that instances compare
        Set<S> orderedEnds = new LinkedHashSet<>(ends);
        allTransitions.forEach((state, transitions) -> {
            if (ends.isEmpty() && DefinitionValidator.hasNoExit(transitions)) {
                orderedEnds.add(state);
            }
        });
        return new StateDefinition<>(
                name,
                initialState,
                Collections.unmodifiableSet(orderedEnds),
                Collections.unmodifiableMap(allTransitions),
                ignoresRepeatedStates);
    }

    /** Adds the transitions from any state, and the states that have no transitions of their own. */
    private Map<S, List<Transition<S, E>>> allTransitions(@Nullable S initialState) {
        Map<S, List<Transition<S, E>>> allTransitions = new LinkedHashMap<>();
        if (initialState != null) {
            allTransitions.put(initialState, new ArrayList<>());
        }
        declared.forEach((state, transitions) ->
                allTransitions.computeIfAbsent(state, key -> new ArrayList<>()).addAll(transitions));
        Stream<S> targets = Stream.concat(
                        declared.values().stream().flatMap(List::stream),
                        fromAny.stream().map(AnySourceTransition::transition))
                .map(Transition::to);
        Stream.concat(targets, Stream.concat(ends.stream(), legacyStates.stream()))
                .forEach(state -> allTransitions.computeIfAbsent(state, key -> new ArrayList<>()));
        allTransitions.forEach((state, transitions) -> fromAny.stream()
                .filter(candidate -> !ends.contains(state) && !candidate.except.contains(state))
                .forEach(candidate -> transitions.add(candidate.transition)));
        return allTransitions;
    }
}
