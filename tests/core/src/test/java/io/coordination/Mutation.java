package io.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * A deliberately weakened protocol rule, which a walk (a seeded random simulation) must detect.
 *
 * @param rule a description of the weakened behavior
 * @param expectedViolation a regular expression for the violation that the walks must find
 */
public record Mutation(String rule, String expectedViolation, Mutant mutant) {

    /** Runs walks from seed 0 until one throws, and checks the first line of its message. */
    public void assertDetectedWithin(int seeds, LongConsumer walk) {
        Optional<Throwable> violation = mutant.run(() -> LongStream.range(0, seeds)
                .mapToObj(seed -> catchThrowable(() -> walk.accept(seed)))
                .filter(Objects::nonNull)
                .findFirst());
        assertThat(violation).as("a violation within %d walks", seeds).isPresent();
        assertThat(String.valueOf(violation.get().getMessage())
                        .lines()
                        .findFirst()
                        .orElse(""))
                .matches(expectedViolation);
    }

    /** Runs a scripted scenario, which must fail. */
    public void assertDetectedBy(Runnable scenario) {
        assertDetectedWithin(1, seed -> scenario.run());
    }

    @Override
    public String toString() {
        return rule;
    }
}
