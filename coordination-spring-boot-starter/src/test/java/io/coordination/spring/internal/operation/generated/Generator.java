package io.coordination.spring.internal.operation.generated;

import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Declaration.Transaction;
import io.coordination.spring.internal.operation.generated.Scope.Completion;
import io.coordination.spring.internal.operation.generated.Scope.Plain;
import io.coordination.spring.internal.operation.generated.Statement.Action;
import io.coordination.spring.internal.operation.generated.Statement.Block;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Creates the program of a seed. Most of its statements are calls, because faults lie in their combinations. */
final class Generator {

    private static final int MAX_DEPTH = 4;

    private final SplittableRandom random;
    private final boolean hasSavepoints;

    private Generator(long seed, boolean hasSavepoints) {
        this.random = new SplittableRandom(seed);
        this.hasSavepoints = hasSavepoints;
    }

    /** @param hasSavepoints false for JPA, whose transactions cannot be nested */
    static Block program(long seed, boolean hasSavepoints) {
        Generator generator = new Generator(seed, hasSavepoints);
        return new Block(Plain.PROGRAM, new Block(Plain.CATCH, generator.call(1)), generator.statement(MAX_DEPTH - 1));
    }

    private Statement statement(int depth) {
        if (depth >= MAX_DEPTH || percent(15 * depth)) {
            return oneOf(
                    Action.INSERT, Action.INSERT, Action.READ, Action.PUBLISH, Action.SET_TIMER, Action.TRANSITION);
        }
        if (percent(45)) {
            return call(depth + 1);
        }
        if (percent(45)) {
            return new Block(Plain.CATCH, percent(90) ? failingCall(depth + 1) : Action.INSERT_DUPLICATE);
        }
        Scope scope = oneOf(Plain.BEFORE_COMMIT, Plain.AFTER_COMMIT, Plain.AFTER_COMPLETION, new Scope.Lock(key()));
        return new Block(scope, body(depth, 8));
    }

    private Block call(int depth) {
        return new Block(method(), body(depth, 15));
    }

    private Block failingCall(int depth) {
        return new Block(method(), body(depth, 70));
    }

    private List<Statement> body(int depth, int percentFailing) {
        List<Statement> body = new ArrayList<>();
        for (int count = random.nextInt(depth == 1 ? 2 : 0, depth == 1 ? 5 : 3); count > 0; count--) {
            body.add(statement(depth));
        }
        if (percent(percentFailing)) {
            body.add(oneOf(
                    Action.THROW,
                    Action.THROW,
                    Action.THROW_ONCE,
                    Action.THROW_CHECKED,
                    Action.SET_ROLLBACK_ONLY,
                    Action.INSERT_DUPLICATE));
        }
        return body;
    }

    private Scope method() {
        Transaction transaction = percent(55)
                ? oneOf(Transaction.NONE, Transaction.REQUIRED, Transaction.REQUIRED, Transaction.REQUIRES_NEW)
                : oneOf(Transaction.values());
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Feature feature : Feature.values()) {
            int chance = switch (feature) {
                case OPERATION -> 70;
                case DURABLE, KEY, LOCK -> 40;
                case NO_ROLLBACK -> 30;
                case RETRY, FUTURE -> 15;
            };
            if (percent(chance)) {
                features.add(feature);
            }
        }
        Declaration declaration = new Declaration(transaction, features);
        if (!declaration.isValid() && percent(50)) {
            declaration = declaration.withoutStarter();
        }
        if (!declaration.isValid() || (transaction == Transaction.NESTED && !hasSavepoints)) {
            return method();
        }
        return new Scope.Call(
                declaration,
                key(),
                declaration.has(Feature.OPERATION) && percent(25) ? random.nextInt(1, 4) : 0,
                declaration.has(Feature.FUTURE) ? oneOf(Completion.values()) : Completion.AT_ONCE);
    }

    private String key() {
        return percent(70) ? "a" : "b";
    }

    private boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
