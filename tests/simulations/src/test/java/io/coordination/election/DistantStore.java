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
final class DistantStore implements LeaseStore {

    private static final long MILLIS = 1_000_000;

    private final LeaseStore store;
    private final VirtualTime time;
    private final PausingTime own;
    private final SplittableRandom random;
    private final BooleanSupplier isCut;

    DistantStore(LeaseStore store, VirtualTime time, PausingTime own, SplittableRandom random, BooleanSupplier isCut) {
        this.store = store;
        this.time = time;
        this.own = own;
        this.random = random;
        this.isCut = isCut;
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        this.<AcquireAnswer>ask(answer -> store.acquire(request, answer), reply, new AcquireAnswer.Unknown(timeOut()));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        this.<RenewAnswer>ask(answer -> store.renew(request, answer), reply, new RenewAnswer.Unknown(timeOut()));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        this.<ReleaseAnswer>ask(
                answer -> store.release(resource, ticket, answer), reply, new ReleaseAnswer.Unknown(timeOut()));
    }

    private <A> void ask(Consumer<Consumer<? super A>> question, Consumer<? super A> reply, A unknown) {
        boolean[] isAnswered = {false};
        Consumer<A> once = answer -> {
            if (!isAnswered[0]) {
                isAnswered[0] = true;
                reply.accept(answer);
            }
        };
        own.at(time.now().nanos() + 500 * MILLIS, () -> once.accept(unknown));
        after(() -> question.accept(answer -> after(() -> own.execute(() -> once.accept(answer)))));
    }

    /** Delays an action on the network, which keeps running while processes are paused. */
    private void after(Runnable action) {
        if (!isCut.getAsBoolean()) {
            time.at(time.now().nanos() + (long) (MILLIS * (0.2 + 3 * random.nextDouble())), action);
        }
    }

    private static Exception timeOut() {
        return new IllegalStateException("no response in time");
    }
}
