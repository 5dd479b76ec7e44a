package io.coordination.spring.internal.fence;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.springframework.transaction.annotation.Propagation;

/** Generates a program of locks and transactions that is correct under a plain lock. */
final class LockedProgram {

    sealed interface Step {}

    /** @param fails whether it rolls back at its end, which its caller survives */
    record Transaction(Propagation propagation, boolean fails, List<Step> body) implements Step {}

    record Locked(int key, boolean isAnnotated, List<Step> body) implements Step {}

    enum Action implements Step {
        READ,
        WRITE,
        /** Records {@code last_insert_id()}, or whether a lazy connection is still unused. */
        INSPECT_SESSION,
        WRITE_AFTER_COMMIT,
        /** Takes a lock from code without writing, after which another thread writes under that lock. */
        BRIEF_LOCK,
        /** Another thread enters the current lease, and writes in a transaction of its own. */
        WORKER,
        /** Runs a statement that commits the transaction on MariaDB and MySQL. */
        IMPLICIT_COMMIT,
        /** Catches the error of a statement, on PostgreSQL within a savepoint. */
        CAUGHT_ERROR,
        /** Reads and writes the account in one transaction. */
        DEPOSIT,
        /** Reads the account in one transaction, and writes it in another. */
        SPLIT_DEPOSIT
    }

    /** The key of the lock that protects the account. */
    static final int ACCOUNT = 0;

    private static final List<Action> SIDE_ACTIONS = List.copyOf(EnumSet.range(Action.READ, Action.CAUGHT_ERROR));

    private final Random random;
    private final List<Propagation> propagations = new ArrayList<>(
            List.of(Propagation.REQUIRED, Propagation.REQUIRED, Propagation.REQUIRES_NEW, Propagation.NOT_SUPPORTED));

    private LockedProgram(int seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** The program has one deposit, because a second could wait for the row of the first. */
    static List<Step> generate(int seed, boolean hasSavepoints) {
        LockedProgram program = new LockedProgram(seed);
        if (hasSavepoints) {
            program.propagations.addAll(List.of(Propagation.NESTED, Propagation.NESTED));
        }
        List<Step> deposit = program.surround(program.random.nextInt(3) == 0 ? Action.SPLIT_DEPOSIT : Action.DEPOSIT);
        return program.surround(new Locked(ACCOUNT, program.random.nextBoolean(), deposit));
    }

    private List<Step> surround(Step center) {
        List<Step> steps = new ArrayList<>(steps(1));
        steps.add(center);
        steps.addAll(steps(1));
        return random.nextInt(5) < 3 && depth(center) < 4 ? surround(wrap(steps)) : steps;
    }

    private static int depth(Step step) {
        List<Step> body = step instanceof Transaction transaction
                ? transaction.body()
                : step instanceof Locked locked ? locked.body() : List.of();
        return body.stream().mapToInt(inner -> 1 + depth(inner)).max().orElse(0);
    }

    private List<Step> steps(int depth) {
        return Stream.<Step>generate(() -> depth > 0 && random.nextInt(3) == 0
                        ? wrap(steps(depth - 1))
                        : SIDE_ACTIONS.get(random.nextInt(SIDE_ACTIONS.size())))
                .limit(random.nextInt(3))
                .toList();
    }

    private Step wrap(List<Step> body) {
        if (random.nextInt(3) == 0) {
            return new Locked(random.nextInt(2), random.nextBoolean(), body);
        }
        Propagation propagation = propagations.get(random.nextInt(propagations.size()));
        return new Transaction(propagation, propagation != Propagation.REQUIRED && random.nextInt(3) == 0, body);
    }
}
