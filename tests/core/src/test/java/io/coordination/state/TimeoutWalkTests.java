package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.Mutant;
import io.coordination.Mutation;
import io.coordination.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TimeoutWalkTests {

    @Test
    void reservationExpiresInTimeOrNotAtAll() {
        List<TimeoutWalk> walks =
                LongStream.range(0, Seeds.outOf(200)).mapToObj(TimeoutWalk::new).toList();

        walks.forEach(TimeoutWalk::run);

        assertThat(walks).anyMatch(walk -> walk.expiries > 0 && walk.conflicts > 0);
    }

    @Tag("mutations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation) {
        mutation.assertDetectedWithin(100, seed -> new TimeoutWalk(seed).run());
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                new Mutation(
                        "a timeout of an earlier stay is not dropped",
                        "a timeout fails without a conflict",
                        Mutant.of(
                                StateTimeouts.class,
                                "current.transition().equals(timeout.entry())",
                                "current != null")),
                new Mutation(
                        "a timeout is repeated from the new state",
                        "a timeout commits after its state was left",
                        Mutant.of(StateMachine.class, "request.after == null && shouldRetry", "shouldRetry")),
                new Mutation(
                        "an internal timeout does not check the state",
                        "a timeout commits after its state was left",
                        Mutant.of(TransitionAttempt.class, "request.after == null ?", "request != null ?")),
                new Mutation(
                        "a longer duration gets no timer",
                        "a reservation has lost its timeout",
                        Mutant.of(SharedStates.class, "timeouts.onStayed(timeout, stay);", "")),
                new Mutation(
                        "a longer duration runs with the old timer",
                        "a reservation expires early",
                        Mutant.of(
                                StateTimeouts.class, "duration.compareTo(timeout.elapsed()) <= 0", "timeout != null")),
                new Mutation(
                        "a shorter duration is taken for removed",
                        "a timeout fails without a conflict",
                        Mutant.of(StateTimeouts.class, "&& !transition.isInternal()", "&& transition == null")),
                new Mutation(
                        "leaving a state cancels nothing",
                        "a timer outlives its state",
                        Mutant.of(StateTimeouts.class, "isEntered && Stamps.hasBegun(last)", "$0 && key == null")));
    }
}
