package io.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A deliberately weakened protocol rule, which a walk (a seeded random simulation) must detect.
 *
 * @param rule a description of the weakened behavior
 * @param expectedViolation a regular expression for the violation that the walks must find
 * @param likelySeeds the seeds to try first
 */
public record Mutation(String rule, String expectedViolation, Mutant mutant, List<Long> likelySeeds) {

    public Mutation(String rule, String expectedViolation, Mutant mutant) {
        this(rule, expectedViolation, mutant, List.of());
    }

    /** Saves a long search, for as long as this seed finds the violation. */
    public Mutation foundBySeed(long seed) {
        return new Mutation(rule, expectedViolation, mutant, List.of(seed));
    }

    /** Runs walks until one throws, and checks the first line of its message. */
    public void assertDetectedWithin(int seeds, LongConsumer walk) {
        Optional<Throwable> violation = mutant.run(() -> Stream.concat(
                        likelySeeds.stream(), LongStream.range(0, seeds).boxed())
                .map(seed -> catchThrowable(() -> walk.accept(seed)))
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
