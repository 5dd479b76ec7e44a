package io.coordination.spring.internal.operation.generated;

import java.util.stream.Stream;

/** The code around a block of statements. */
sealed interface Scope {

    enum Plain implements Scope {
        PROGRAM,
        CATCH,
        /** Like the next two, a callback of the current transaction. It does not run if there is none. */
        BEFORE_COMMIT,
        AFTER_COMMIT,
        AFTER_COMPLETION
    }

    /** A lock from code. */
    record Lock(String key) implements Scope {}

    /** When and how the future of a method completes. */
    enum Completion {
        AT_ONCE,
        LATER,
        FAILS_LATER
    }

    /**
     * A call of a bean's method. The caller waits for a future.
     *
     * @param key the key of its lock and of its operation
     * @param dependency how many operations earlier the one that it depends on has begun, or 0 if it has no dependency
     */
    record Call(Declaration declaration, String key, int dependency, Completion completion) implements Scope {

        Call(Declaration.Transaction transaction, Declaration.Feature... features) {
            this(Declaration.of(transaction, features), "a", 0, Completion.AT_ONCE);
        }

        Call dependingOn(int distance) {
            return new Call(declaration, key, distance, completion);
        }

        Stream<Call> simpler() {
            return Stream.concat(
                            declaration.simpler().map(simpler -> new Call(simpler, key, dependency, completion)),
                            Stream.of(dependingOn(0), new Call(declaration, key, dependency, Completion.AT_ONCE)))
                    .filter(simpler -> !simpler.equals(this));
        }

        @Override
        public String toString() {
            return declaration + "(" + key + (dependency == 0 ? "" : ", depends on -" + dependency)
                    + (completion == Completion.AT_ONCE ? "" : ", " + completion) + ")";
        }
    }
}
