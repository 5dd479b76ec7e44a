package io.coordination.spring.surroundings;

import io.coordination.Transactions;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationSurroundings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A composite of several {@link OperationSurroundings}, each of which propagates or sets up a context around an
 * operation. The first one is the outermost. If one of them fails, the scopes of the others are still closed.
 */
public final class LayeredSurroundings implements OperationSurroundings {

    private final OperationSurroundings[] layers;

    public LayeredSurroundings(List<? extends OperationSurroundings> layers) {
        this.layers = layers.toArray(OperationSurroundings[]::new);
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        Surrounding[] surroundings = new Surrounding[layers.length];
        for (int i = 0; i < surroundings.length; i++) {
            surroundings[i] = layers[i].of(id, operation);
        }
        return new CompositeSurrounding(surroundings);
    }

    private static final class CompositeSurrounding implements Surrounding {

        private final Surrounding[] outermostFirst;

        CompositeSurrounding(Surrounding[] outermostFirst) {
            this.outermostFirst = outermostFirst;
        }

        @Override
        public Transactions transactions() {
            for (Surrounding layer : outermostFirst) {
                Transactions transactions = layer.transactions();
                if (transactions != Transactions.NONE) {
                    return transactions;
                }
            }
            return Transactions.NONE;
        }

        @Override
        public Scope enter() {
            Scope[] scopes = new Scope[outermostFirst.length];
            for (int i = 0; i < scopes.length; i++) {
                try {
                    scopes[i] = outermostFirst[i].enter();
                } catch (RuntimeException e) {
                    RuntimeException failure = closeScopes(scopes, i, e);
                    throw failure == null ? e : failure;
                }
            }
            return () -> {
                RuntimeException failure = closeScopes(scopes, scopes.length, null);
                if (failure != null) {
                    throw failure;
                }
            };
        }

        @Override
        public void ended(OperationReport report) {
            RuntimeException failure = null;
            for (Surrounding layer : outermostFirst) {
                try {
                    layer.ended(report);
                } catch (RuntimeException e) {
                    failure = combine(failure, e);
                }
            }
            if (failure != null) {
                throw failure;
            }
        }

        /**
         * Closes the scopes, innermost first. Returns all failures combined into one exception, including
         * {@code earlierFailure}.
         */
        private static @Nullable RuntimeException closeScopes(
                Scope[] scopes, int count, @Nullable RuntimeException earlierFailure) {
            RuntimeException failure = earlierFailure;
            for (int i = count - 1; i >= 0; i--) {
                try {
                    scopes[i].close();
                } catch (RuntimeException e) {
                    failure = combine(failure, e);
                }
            }
            return failure;
        }

        private static RuntimeException combine(@Nullable RuntimeException first, RuntimeException next) {
            if (first == null || first == next) {
                return next;
            }
            first.addSuppressed(next);
            return first;
        }
    }
}
