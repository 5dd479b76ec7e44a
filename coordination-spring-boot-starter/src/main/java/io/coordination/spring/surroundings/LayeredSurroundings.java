package io.coordination.spring.surroundings;

import io.coordination.Transactions;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationSurroundings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Combines several {@link OperationSurroundings}, outermost first. If one of them fails, the scopes of the others are
 * still closed.
 */
public final class LayeredSurroundings implements OperationSurroundings {

    private final OperationSurroundings[] layers;

    public LayeredSurroundings(List<? extends OperationSurroundings> layers) {
        this.layers = layers.toArray(OperationSurroundings[]::new);
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        Surrounding[] all = new Surrounding[layers.length];
        for (int i = 0; i < all.length; i++) {
            all[i] = layers[i].of(id, operation);
        }
        return new Layers(all);
    }

    private static final class Layers implements Surrounding {

        private final Surrounding[] outermostFirst;

        Layers(Surrounding[] outermostFirst) {
            this.outermostFirst = outermostFirst;
        }

        @Override
        public Transactions transactions() {
            for (Surrounding each : outermostFirst) {
                Transactions known = each.transactions();
                if (known != Transactions.NONE) {
                    return known;
                }
            }
            return Transactions.NONE;
        }

        @Override
        public Scope enter() {
            Scope[] entered = new Scope[outermostFirst.length];
            for (int i = 0; i < entered.length; i++) {
                try {
                    entered[i] = outermostFirst[i].enter();
                } catch (RuntimeException e) {
                    RuntimeException failure = leave(entered, i, e);
                    throw failure == null ? e : failure;
                }
            }
            return () -> {
                RuntimeException failure = leave(entered, entered.length, null);
                if (failure != null) {
                    throw failure;
                }
            };
        }

        @Override
        public void ended(OperationReport report) {
            RuntimeException failure = null;
            for (Surrounding each : outermostFirst) {
                try {
                    each.ended(report);
                } catch (RuntimeException e) {
                    failure = joined(failure, e);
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
        private static @Nullable RuntimeException leave(Scope[] entered, int count, @Nullable RuntimeException before) {
            RuntimeException failure = before;
            for (int i = count - 1; i >= 0; i--) {
                try {
                    entered[i].close();
                } catch (RuntimeException e) {
                    failure = joined(failure, e);
                }
            }
            return failure;
        }

        private static RuntimeException joined(@Nullable RuntimeException first, RuntimeException next) {
            if (first == null || first == next) {
                return next;
            }
            first.addSuppressed(next);
            return first;
        }
    }
}
