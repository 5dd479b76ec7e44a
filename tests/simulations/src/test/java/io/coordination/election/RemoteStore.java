package io.coordination.election;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.test.VirtualTime;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One process's connection to the shared store, with latency and occasional outages. */
final class RemoteStore implements LeaseStore {

    private static final long MILLIS = 1_000_000;

    private final LeaseStore store;
    private final VirtualTime time;
    private final PausingTime processTime;
    private final SplittableRandom random;
    private final BooleanSupplier isCut;

    RemoteStore(
            LeaseStore store,
            VirtualTime time,
            PausingTime processTime,
            SplittableRandom random,
            BooleanSupplier isCut) {
        this.store = store;
        this.time = time;
        this.processTime = processTime;
        this.random = random;
        this.isCut = isCut;
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        this.<AcquireAnswer>call(answer -> store.acquire(request, answer), reply, new AcquireAnswer.Unknown(timeout()));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        this.<RenewAnswer>call(answer -> store.renew(request, answer), reply, new RenewAnswer.Unknown(timeout()));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        this.<ReleaseAnswer>call(
                answer -> store.release(resource, ticket, answer), reply, new ReleaseAnswer.Unknown(timeout()));
    }

    private <A> void call(Consumer<Consumer<? super A>> request, Consumer<? super A> reply, A unknown) {
        boolean[] isAnswered = {false};
        Consumer<A> once = answer -> {
            if (!isAnswered[0]) {
                isAnswered[0] = true;
                reply.accept(answer);
            }
        };
        processTime.at(time.now().nanos() + 500 * MILLIS, () -> once.accept(unknown));
        after(() -> request.accept(answer -> after(() -> processTime.execute(() -> once.accept(answer)))));
    }

    /** Delays an action on the network, which keeps running while processes are paused. */
    private void after(Runnable action) {
        if (!isCut.getAsBoolean()) {
            time.at(time.now().nanos() + (long) (MILLIS * (0.2 + 3 * random.nextDouble())), action);
        }
    }

    private static Exception timeout() {
        return new IllegalStateException("no response in time");
    }
}
