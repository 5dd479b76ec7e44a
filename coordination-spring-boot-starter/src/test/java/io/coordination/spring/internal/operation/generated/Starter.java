package io.coordination.spring.internal.operation.generated;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Statement.Action;
import io.coordination.spring.internal.transaction.Entities.Card;
import io.coordination.spring.internal.transaction.Shop;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.timer.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The features as the starter provides them. */
final class Starter implements Interpreter.Features {

    static final String LEFTOVER = "leftover ";

    private static final String TOPIC = "generated";

    private static final StateDefinition<Boolean, Void> SWITCH = StateDefinition.<Boolean, Void>named("switch")
            .initial(false)
            .transition(false, true)
            .build();

    /** All messages have one key, so the last one of a program shows that the others have arrived. */
    static class Listener {
        private static final Set<Long> RECEIVED = ConcurrentHashMap.newKeySet();

        @CausalListener(topic = TOPIC, oncePerApplication = true, key = "'all'")
        public void receive(Long id) {
            RECEIVED.add(id);
        }
    }

    private final Interpreter interpreter;
    private final Shop shop;
    private final List<@Nullable Integer> dependencies;
    private final List<String> operationIds = new ArrayList<>();
    private final Map<Long, Action> effects = new LinkedHashMap<>();
    private final List<String> rollbackCalls = new CopyOnWriteArrayList<>();

    /** @param dependencies see {@link Model#dependencies} */
    Starter(Interpreter interpreter, List<@Nullable Integer> dependencies) {
        this.interpreter = interpreter;
        this.shop = interpreter.shop;
        this.dependencies = dependencies;
    }

    /** Returns what remains of a rollback that has run once, and whose write is committed. */
    static List<String> describeRollback(long id) {
        return List.of("rollback " + id, "refund " + id);
    }

    @Override
    public void call(Scope.Call call, Interpreter.Invocation invocation) throws Exception {
        List<String> required = List.of();
        if (call.declaration().has(Feature.OPERATION)) {
            Integer dependency =
                    operationIds.size() < dependencies.size() ? dependencies.get(operationIds.size()) : null;
            required = dependency == null ? List.of() : List.of(operationIds.get(dependency));
            operationIds.add(Methods.operationId(call.declaration(), invocation.id));
        }
        invocation.invoke(call.declaration(), required, id -> refund(call, id));
    }

    private void refund(Scope.Call call, long id) {
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        boolean lacksLock =
                call.declaration().has(Feature.LOCK) && locks.current().isEmpty();
        rollbackCalls.add("rollback " + (id - interpreter.firstId) + (lacksLock ? " without its lock" : ""));
        if (shop.usesJpa()) {
            Card refund = new Card();
            refund.id = id;
            shop.entities().persist(refund);
        } else {
            shop.jdbc.update("insert into card (id) values (?)", id);
        }
    }

    @Override
    public void lock(String key, Callable<?> body) throws Exception {
        shop.bean(DistributedLockManager.class).call(Resource.of(Methods.LOCK, key), lease -> body.call());
    }

    @Override
    public void perform(Action effect, long id) {
        effects.put(id, effect);
        switch (effect) {
            case PUBLISH -> shop.bean(CrossInstanceSynchronizer.class).publish(TOPIC, id);
            case SET_TIMER -> shop.bean(Timers.class).publishAfter(TOPIC, Long.toString(id), id, Duration.ofDays(1));
            default -> {
                try {
                    shop.bean(SharedStates.class)
                            .of(SWITCH, Long.toString(id))
                            .transitionTo(true)
                            .orThrow();
                } catch (InterruptedException interrupted) {
                    throw new IllegalStateException(interrupted);
                }
            }
        }
    }

    @Override
    public List<String> finish() {
        List<String> remains = findLeftovers();
        long firstId = interpreter.firstId;
        if (effects.containsValue(Action.PUBLISH)) {
            shop.bean(CrossInstanceSynchronizer.class).publish(TOPIC, firstId);
            Shop.await(() -> Listener.RECEIVED.remove(firstId));
        }
        effects.forEach((id, effect) -> {
            if (hasHappened(effect, id)) {
                remains.add(effect + " " + (id - firstId));
            }
        });
        remains.addAll(rollbackCalls);
        remains.addAll(shop.outside.query(
                "select id from card where id > ? and id < ?",
                (row, index) -> "refund " + (row.getLong(1) - firstId),
                firstId,
                firstId + Interpreter.IDS_PER_RUN));
        return remains;
    }

    private boolean hasHappened(Action effect, long id) {
        return switch (effect) {
            case PUBLISH -> Listener.RECEIVED.remove(id);
            case SET_TIMER ->
                shop.bean(Timers.class).find(TOPIC, Long.toString(id)).isPresent();
            default -> shop.hasRow("coordination_state where state_key = ? and state = 'true'", Long.toString(id));
        };
    }

    /** A lock is released before its operation ends, so it has leaked if it is still held then. */
    private List<String> findLeftovers() {
        AtomicOperationExecutor operations = shop.bean(AtomicOperationExecutor.class);
        DistributedLockManager locks = shop.bean(DistributedLockManager.class);
        Shop.await(() -> operations.operations().isEmpty());
        List<String> leftovers = new ArrayList<>();
        for (String key : List.of("a", "b")) {
            Resource lock = Resource.of(Methods.LOCK, interpreter.lockKey(key));
            if (locks.revoke(lock).isPresent()) {
                leftovers.add(LEFTOVER + "lock " + key);
            }
        }
        if (locks.current().isPresent()
                || operations.current().isPresent()
                || TransactionSynchronizationManager.isSynchronizationActive()
                || !TransactionSynchronizationManager.getResourceMap().isEmpty()) {
            leftovers.add(LEFTOVER + "lease, operation or transaction on the thread");
        }
        return leftovers;
    }
}
