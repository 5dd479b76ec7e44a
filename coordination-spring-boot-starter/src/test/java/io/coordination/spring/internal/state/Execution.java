package io.coordination.spring.internal.state;

import io.coordination.jdbc.SpringTransactions;
import io.coordination.spring.internal.state.Program.Block;
import io.coordination.spring.internal.state.Program.Ending;
import io.coordination.spring.internal.state.Program.Kind;
import io.coordination.spring.internal.state.Program.Request;
import io.coordination.spring.internal.state.Program.Transaction;
import io.coordination.spring.internal.state.Program.Transition;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateDefinitionBuilder;
import io.coordination.state.StateManagers;
import io.coordination.state.StateObserver;
import io.coordination.state.TransitionBuilder;
import io.coordination.state.TransitionContext;
import io.coordination.state.TransitionRecord;
import io.coordination.state.TransitionStatus;
import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs a {@link Program} on real state machines, and writes the same trace as the {@link Model}. */
final class Execution implements StateObserver {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Program program;
    private final TransactionTemplate transactions;
    private final VirtualTime time = new VirtualTime();
    private final List<String> trace = new ArrayList<>();
    private final StateManagers managers = StateManagers.builder()
            .timeSource(time)
            .scheduler(time)
            .transactions(new SpringTransactions())
            .observer(this)
            .build();
    private final @Nullable SharedStates shared;
    private final StateDefinition<Integer, Integer> definition;
    private final List<AtomicStateManager<Integer, Integer>> oldHandles = new ArrayList<>();
    private final int[] effects = new int[Program.ENTITIES];
    private int budget;

    /** @param store null for machines in memory */
    Execution(Program program, @Nullable SharedStateStore store, TransactionTemplate transactions) {
        this.program = program;
        this.transactions = transactions;
        this.shared = store == null ? null : new SharedStates(managers, store);
        this.definition = define();
    }

    private StateDefinition<Integer, Integer> define() {
        StateDefinitionBuilder<Integer, Integer> builder = StateDefinition.<Integer, Integer>named(
                        UUID.randomUUID().toString())
                .initial(0);
        for (int state = 0; state < Program.STATES; state++) {
            for (int event = 0; event < Program.EVENTS; event++) {
                Transition transition = program.transitions().get(state).get(event);
                int trigger = event;
                if (transition.ending() == Ending.INTERNAL) {
                    builder.internal(state, declared -> configure(declared.on(trigger), transition));
                } else {
                    builder.transition(state, transition.to(), declared -> configure(declared.on(trigger), transition));
                }
            }
        }
        return builder.build();
    }

    private TransitionBuilder<Integer, Integer> configure(
            TransitionBuilder<Integer, Integer> builder, Transition transition) {
        if (transition.recovers()) {
            builder.recover(Duration.ofHours(1), context -> trace.add("recovers without a crash"));
        }
        if (transition.ending() == Ending.TIMED_OUT) {
            builder.within(TIMEOUT);
        }
        return builder.when("allowed", context -> transition.ending() != Ending.GUARD_REJECTED)
                .then("count", context -> effects[entityOf(context)]++, context -> effects[entityOf(context)]--)
                .then("request", context -> {
                    trace.add(context.key() + " acts in " + context.from());
                    follow(transition.requests(), entityOf(context));
                    if (transition.ending() == Ending.TIMED_OUT) {
                        time.advance(TIMEOUT);
                    } else if (transition.ending() == Ending.ACTION_FAILED) {
                        throw new IOException("The action fails.");
                    }
                });
    }

    private static int entityOf(TransitionContext<Integer, Integer> context) {
        return Integer.parseInt(context.key());
    }

    List<String> run() {
        for (int i = 0; i < Program.ENTITIES; i++) {
            int entity = i;
            oldHandles.add(shared == null ? managers.start(definition, "" + entity) : newHandle(entity));
            var unused = newHandle(entity).watch((from, to) -> {
                trace.add(entity + " has changed from " + from + " to " + to);
                follow(program.listeners().get(to), entity);
            });
        }
        for (Block block : program.blocks()) {
            run(block);
            for (int entity = 0; entity < Program.ENTITIES; entity++) {
                trace.add(entity + " is " + newHandle(entity).state() + " after " + effects[entity] + " actions");
            }
        }
        return trace;
    }

    private void run(Block block) {
        trace.add(block.toString());
        budget = Program.BUDGET;
        if (block.transaction() == Transaction.NONE) {
            block.requests().forEach(request -> request(request, 0));
            return;
        }
        transactions.executeWithoutResult(status -> {
            block.requests().forEach(request -> request(request, 0));
            if (block.transaction() == Transaction.ROLL_BACK) {
                status.setRollbackOnly();
            }
        });
    }

    private void follow(List<Request> requests, int origin) {
        requests.stream().filter(request -> budget-- > 0).forEach(request -> request(request, origin));
    }

    private void request(Request request, int origin) {
        int entity = request.entityFrom(origin);
        if (request.kind() == Kind.REMOVE) {
            if (shared != null) {
                shared.remove(definition, "" + entity);
            }
            return;
        }
        var handle = request.kind() == Kind.OLD_HANDLE ? oldHandles.get(entity) : newHandle(entity);
        try {
            if (handle.fire(request.event()).status() == TransitionStatus.DEFERRED) {
                trace.add(entity + " defers");
            }
        } catch (InterruptedException interrupted) {
            trace.add("is interrupted");
        }
    }

    private AtomicStateManager<Integer, Integer> newHandle(int entity) {
        return shared == null ? oldHandles.get(entity) : shared.of(definition, "" + entity);
    }

    @Override
    public void ended(AtomicStateManager<?, ?> manager, TransitionRecord<?> transition) {
        trace.add(manager.name().substring(manager.name().length() - 1) + " ends with " + transition.status());
    }

    @Override
    public void listenerFailed(AtomicStateManager<?, ?> manager, Throwable failure) {
        trace.add("a listener fails: " + failure);
    }
}
