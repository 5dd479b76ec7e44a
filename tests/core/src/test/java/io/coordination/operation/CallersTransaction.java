package io.coordination.operation;

import io.coordination.Transactions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Simulates nested transactions of the calling thread, for operations that take part in them. */
final class CallersTransaction implements OperationSurroundings, Transactions {

    private final ThreadLocal<Deque<Deque<Consumer<Boolean>>>> openTransactions =
            ThreadLocal.withInitial(ArrayDeque::new);

    @FunctionalInterface
    interface Body {
        void run() throws Exception;
    }

    void commit(Body body) throws Exception {
        runInTransaction(body, true);
    }

    void rollBack(Body body) throws Exception {
        runInTransaction(body, false);
    }

    private void runInTransaction(Body body, boolean committed) throws Exception {
        openTransactions.get().push(new ArrayDeque<>());
        try {
            body.run();
        } finally {
            openTransactions.get().pop().forEach(listener -> listener.accept(committed));
        }
    }

    @Override
    public @Nullable Runnable join(Consumer<Boolean> onCompletion) {
        Deque<Consumer<Boolean>> listeners = openTransactions.get().peek();
        if (listeners == null) {
            return null;
        }
        listeners.push(onCompletion);
        return () -> listeners.remove(onCompletion);
    }

    @Override
    public Surrounding of(String id, Operation<?> operation) {
        return new Surrounding() {
            @Override
            public Scope enter() {
                return Scope.NONE;
            }

            @Override
            public Transactions transactions() {
                return CallersTransaction.this;
            }
        };
    }
}
