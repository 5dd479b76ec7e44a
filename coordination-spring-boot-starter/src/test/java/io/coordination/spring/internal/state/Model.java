package io.coordination.spring.internal.state;

import io.coordination.spring.internal.state.Program.Block;
import io.coordination.spring.internal.state.Program.Ending;
import io.coordination.spring.internal.state.Program.Kind;
import io.coordination.spring.internal.state.Program.Request;
import io.coordination.spring.internal.state.Program.Transaction;
import io.coordination.spring.internal.state.Program.Transition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the guide says about a {@link Program}, with one state and one queue for each entity. */
final class Model {

    enum Storage {
        /** Machines in memory, which have one handle each. */
        NONE,
        IMMEDIATE,
        TRANSACTIONAL
    }

    /** @param life distinguishes the entities that have had a key; 0 if nothing is stored */
    private record Row(int state, int life) {}

    private static final Row ABSENT = new Row(0, 0);

    private static final class Handle {
        int life;
        int reads;
    }

    private static final class Change {
        @Nullable
        Runnable notification;
    }

    private static final class Entity {
        final int id;
        final Handle oldHandle = new Handle();
        final Deque<Runnable> deferred = new ArrayDeque<>();
        final Deque<Change> unreported = new ArrayDeque<>();
        Row row = ABSENT;
        boolean isRunning;
        int effects;

        Entity(int id) {
            this.id = id;
        }
    }

    private final Program program;
    private final Storage storage;
    private final List<Entity> entities =
            IntStream.range(0, Program.ENTITIES).mapToObj(Entity::new).toList();
    private final List<String> trace = new ArrayList<>();
    private final List<Runnable> onCommit = new ArrayList<>();
    private final Deque<Runnable> onRollback = new ArrayDeque<>();
    private boolean isInTransaction;
    private int budget;
    private int lives;

    Model(Program program, Storage storage) {
        this.program = program;
        this.storage = storage;
    }

    List<String> run() {
        for (Block block : program.blocks()) {
            trace.add(block.toString());
            budget = Program.BUDGET;
            isInTransaction = storage == Storage.TRANSACTIONAL && block.transaction() != Transaction.NONE;
            block.requests().forEach(request -> request(request, 0));
            isInTransaction = false;
            (block.transaction() == Transaction.ROLL_BACK ? onRollback : onCommit).forEach(Runnable::run);
            onCommit.clear();
            onRollback.clear();
            entities.forEach(entity ->
                    trace.add(entity.id + " is " + entity.row.state + " after " + entity.effects + " actions"));
        }
        return trace;
    }

    private void follow(List<Request> requests, Entity origin) {
        requests.stream().filter(request -> budget-- > 0).forEach(request -> request(request, origin.id));
    }

    private void request(Request request, int origin) {
        Entity entity = entities.get(request.entityFrom(origin));
        if (request.kind() == Kind.REMOVE && storage == Storage.NONE) {
            return;
        }
        Handle handle = request.kind() == Kind.OLD_HANDLE ? entity.oldHandle : new Handle();
        if (request.kind() == Kind.NEW_HANDLE) {
            learn(handle, entity);
        }
        Runnable work = request.kind() == Kind.REMOVE
                ? () -> write(entity, handle, ABSENT, () -> {})
                : () -> fire(entity, handle, request.event());
        if (entity.isRunning) {
            entity.deferred.add(work);
            if (request.kind() != Kind.REMOVE) {
                trace.add(entity.id + " defers");
            }
        } else {
            entity.isRunning = true;
            work.run();
            runDeferred(entity);
        }
    }

    private void runDeferred(Entity entity) {
        entity.isRunning = true;
        while (!entity.deferred.isEmpty()) {
            entity.deferred.remove().run();
        }
        entity.isRunning = false;
    }

    /** A handle belongs to the entity that it knows to be committed. */
    private void learn(Handle handle, Entity entity) {
        int life = entity.row.life;
        int read = ++handle.reads;
        if (isInTransaction && !entity.unreported.isEmpty()) {
            onCommit.add(() -> handle.life = handle.reads == read ? life : handle.life);
        } else {
            handle.life = life;
        }
    }

    private void fire(Entity entity, Handle handle, int event) {
        boolean isRemoved = handle.life != 0 && handle.life != entity.row.life;
        handle.life = isRemoved ? 0 : handle.life;
        learn(handle, entity);
        int from = entity.row.state;
        Transition transition = program.transitions().get(from).get(event);
        int deferredBefore = entity.deferred.size();
        if (!isRemoved && transition.ending() != Ending.GUARD_REJECTED) {

            trace.add(entity.id + " acts in " + from);
            follow(transition.requests(), entity);
        }
        trace.add(entity.id + " ends with " + (isRemoved ? "CONFLICT" : transition.ending()));
        if (isRemoved || (transition.ending() != Ending.COMMITTED && transition.ending() != Ending.INTERNAL)) {
            while (entity.deferred.size() > deferredBefore) {
                entity.deferred.removeLast();
            }
            return;
        }
        entity.effects++;
        if (isInTransaction) {
            onRollback.push(() -> entity.effects--);
        }
        if (transition.ending() == Ending.COMMITTED) {
            write(entity, handle, stored(entity, transition.to()), () -> {
                trace.add(entity.id + " has changed from " + from + " to " + transition.to());
                follow(program.listeners().get(transition.to()), entity);
            });
        }
    }

    private Row stored(Entity entity, int state) {
        return new Row(state, entity.row.life == 0 ? ++lives : entity.row.life);
    }

    /** Listeners get the changes of an entity in order, after the commit, and before its deferred requests run. */
    private void write(Entity entity, Handle handle, Row row, Runnable notification) {
        Row before = entity.row;
        Change change = new Change();
        entity.row = row;
        entity.unreported.add(change);
        learn(handle, entity);
        Runnable report = () -> {
            boolean wasRunning = entity.isRunning;
            change.notification = notification;
            entity.isRunning = true;
            while (!entity.unreported.isEmpty() && entity.unreported.element().notification != null) {
                entity.unreported.remove().notification.run();
            }
            entity.isRunning = wasRunning;
            if (!wasRunning && entity.unreported.isEmpty()) {
                runDeferred(entity);
            }
        };
        if (isInTransaction) {
            onCommit.add(report);
            onRollback.push(() -> {
                entity.row = before;
                entity.unreported.clear();
            });
        } else {
            report.run();
        }
    }
}
