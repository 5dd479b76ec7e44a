package io.coordination.state;

import io.coordination.runtime.LogText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates a state definition. */
final class DefinitionValidator {

    private DefinitionValidator() {}

    /**
     * Returns the problems of a definition.
     *
     * @param declared the explicitly declared transitions, by source state
     * @param allTransitions the declared transitions plus the transitions from any state
     */
    static <S, E> List<String> problems(
            @Nullable S initial,
            Set<S> endStates,
            Set<S> legacyStates,
            Map<S, List<Transition<S, E>>> declared,
            Map<S, List<Transition<S, E>>> allTransitions) {
        List<String> problems = new ArrayList<>();
        if (initial == null) {
            problems.add("it has no initial state. Specify one.");
        }
        declared.forEach((state, transitions) -> {
            if (endStates.contains(state) && !transitions.isEmpty()) {
                problems.add(
                        state
                                + " is an end state, but has outgoing transitions. Remove them, or do not declare it as an end state.");
            }
        });
        Set<S> reachableStates =
                initial == null ? allTransitions.keySet() : reachableStates(initial, legacyStates, allTransitions);
        allTransitions.forEach((state, transitions) -> {
            if (hasNoExit(transitions) && !endStates.isEmpty() && !endStates.contains(state)) {
                problems.add(state + " has no outgoing transition, and is not one of the end states " + endStates
                        + ". Declare it as an end state, or add a transition from it.");
            }
            reportShadowedTransitions(state, transitions, problems);
        });
        allTransitions.keySet().stream()
                .filter(state -> !reachableStates.contains(state))
                .forEach(state -> problems.add(state + " is never reached from " + initial
                        + ". Add a transition, or remove it."
                        + " If stored entities may still be in it, declare it with legacyStates."));
        return problems;
    }

    static <S, E> boolean hasNoExit(List<Transition<S, E>> transitions) {
        return transitions.stream().allMatch(Transition::isInternal);
    }

    /**
     * A transition is unreachable if it is preceded by an unconditional transition for the same event or to the same
     * state.
     */
    private static <S, E> void reportShadowedTransitions(
            S state, List<Transition<S, E>> transitions, List<String> problems) {
        for (int i = 0; i < transitions.size(); i++) {
            Transition<S, E> later = transitions.get(i);
            if (later.after() != null) {
                reportShadowedTimeout(state, transitions, i, problems);
                if (later.event() == null) {
                    continue;
                }
            }
            transitions.subList(0, i).stream()
                    .filter(earlier -> earlier.conditions().isEmpty()
                            && !(earlier.isInternal() && earlier.after() != null && earlier.event() == null)
                            && Objects.equals(earlier.event(), later.event())
                            && (later.event() != null || earlier.to().equals(later.to())))
                    .findFirst()
                    .ifPresent(earlier -> problems.add("from " + state + ", the transition to " + later.to()
                            + " is never taken, because the transition to " + earlier.to()
                            + " has the same trigger, is declared earlier, and has no conditions."));
        }
    }

    /** A timeout is unreachable if an unconditional one leaves the state sooner, or precedes it with the same duration. */
    private static <S, E> void reportShadowedTimeout(
            S state, List<Transition<S, E>> transitions, int index, List<String> problems) {
        Duration duration = Objects.requireNonNull(transitions.get(index).after());
        for (int i = 0; i < transitions.size(); i++) {
            Transition<S, E> other = transitions.get(i);
            int order = other.after() == null || !other.conditions().isEmpty()
                    ? 1
                    : other.after().compareTo(duration);
            if ((order == 0 && i < index) || (order < 0 && !other.isInternal())) {
                problems.add("from " + state + ", the timeout after " + LogText.of(duration)
                        + " never happens, because the timeout after "
                        + LogText.of(Objects.requireNonNull(other.after()))
                        + " comes first and has no conditions.");
                return;
            }
        }
    }

    private static <S, E> Set<S> reachableStates(
            S initial, Set<S> legacyStates, Map<S, List<Transition<S, E>>> allTransitions) {
        Set<S> reachableStates = new HashSet<>(legacyStates);
        reachableStates.add(initial);
        Deque<S> frontier = new ArrayDeque<>(reachableStates);
        while (!frontier.isEmpty()) {
            for (Transition<S, E> transition : allTransitions.getOrDefault(frontier.remove(), List.of())) {
                if (reachableStates.add(transition.to())) {
                    frontier.add(transition.to());
                }
            }
        }
        return reachableStates;
    }
}
