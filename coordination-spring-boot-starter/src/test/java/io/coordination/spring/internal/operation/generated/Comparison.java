package io.coordination.spring.internal.operation.generated;

import io.coordination.TransactionAbortedException;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Statement.Block;
import io.coordination.spring.internal.transaction.Shop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs programs with the {@link Model} and with the {@link Starter}, and shrinks one that tells them apart. */
final class Comparison {

    /** A fault may make each run wait for a timeout. */
    private static final Duration SHRINK_TIMEOUT = Duration.ofMinutes(2);

    record Difference(Block program, String description, List<Exception> failures) {}

    /** The rollbacks that the model has expected so far. */
    int rollbacks;

    private final Shop shop;

    Comparison(Shop shop) {
        this.shop = shop;
    }

    /** Returns the difference of the simplest program that can be derived from this one and has any. */
    Optional<Difference> findSmallestDifference(Block program) {
        return findDifference(program).map(found -> shrink(found, Instant.now().plus(SHRINK_TIMEOUT)));
    }

    private Difference shrink(Difference found, Instant deadline) {
        for (Block simpler : found.program().simpler().toList()) {
            Optional<Difference> smaller =
                    Instant.now().isBefore(deadline) ? findDifference(simpler) : Optional.empty();
            if (smaller.isPresent()) {
                return shrink(smaller.get(), deadline);
            }
        }
        return found;
    }

    private Optional<Difference> findDifference(Block program) {
        Interpreter control = new Interpreter(shop);
        Model model = new Model(control);
        List<String> expected = control.run(program, model);
        Interpreter tested = new Interpreter(shop);
        List<String> actual = tested.run(program, new Starter(tested, model.dependencies));
        rollbacks += (int)
                expected.stream().filter(line -> line.startsWith("rollback")).count();

        List<String> missing = subtract(expected, actual);
        List<String> unexpected = subtract(actual, expected);
        int same = 0;
        while (same < control.events.size() && control.events.get(same).equals(tested.events.get(same))) {
            same++;
        }
        String description = "It lacks " + missing + ", and has " + unexpected + " too.";
        boolean mayBeReported = tested.hasThrown(TransactionAbortedException.class)
                || program.toString().contains(Feature.RETRY.name());
        if (same >= model.eventsBeforeSilentRollback && mayBeReported) {
            // The starter throws an exception for that rollback, so the two runs differ from there on
            if (unexpected.stream().noneMatch(line -> line.startsWith(Starter.LEFTOVER))) {
                return Optional.empty();
            }
        } else if (same < control.events.size()) {
            description = "After " + control.events.subList(0, same) + ", \"" + control.events.get(same)
                    + "\" is expected, but \"" + tested.events.get(same) + "\" follows.";
        } else if (missing.isEmpty() && unexpected.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Difference(program, description, tested.failures));
    }

    private static List<String> subtract(List<String> lines, List<String> removed) {
        List<String> rest = new ArrayList<>(lines);
        removed.forEach(rest::remove);
        return rest;
    }
}
