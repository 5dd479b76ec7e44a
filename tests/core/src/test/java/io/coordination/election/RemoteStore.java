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
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One process's connection to the shared store, with latency and occasional outages. */
final class RemoteStore implements LeaseStore {

    enum Cut {
        NONE,
        BOTH_WAYS,
        /** Requests take effect, but their answers are lost. */
        ANSWERS
    }

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final LeaseStore store;
    private final VirtualTime time;
    private final PausingTime processTime;
    private final SplittableRandom random;
    private final Supplier<Cut> cut;

    RemoteStore(
            LeaseStore store, VirtualTime time, PausingTime processTime, SplittableRandom random, Supplier<Cut> cut) {
        this.store = store;
        this.time = time;
        this.processTime = processTime;
        this.random = random;
        this.cut = cut;
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        this.<AcquireAnswer>call(
                answer -> store.acquire(request, answer), reply, new AcquireAnswer.Unknown(timeoutException()));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        this.<RenewAnswer>call(
                answer -> store.renew(request, answer), reply, new RenewAnswer.Unknown(timeoutException()));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        this.<ReleaseAnswer>call(
                answer -> store.release(resource, ticket, answer),
                reply,
                new ReleaseAnswer.Unknown(timeoutException()));
    }

    private <A> void call(Consumer<Consumer<? super A>> request, Consumer<? super A> reply, A timeoutAnswer) {
        boolean[] isAnswered = {false};
        Consumer<A> replyOnce = answer -> {
            if (!isAnswered[0]) {
                isAnswered[0] = true;
                reply.accept(answer);
            }
        };
        processTime.at(time.now().nanos() + 500 * NANOS_PER_MILLI, () -> replyOnce.accept(timeoutAnswer));
        Consumer<A> respond = answer -> {
            if (cut.get() == Cut.NONE) {
                runAfterNetworkDelay(() -> processTime.execute(() -> replyOnce.accept(answer)));
            }
        };
        if (cut.get() != Cut.BOTH_WAYS) {
            runAfterNetworkDelay(() -> request.accept(respond));
        }
    }

    /** Delays an action on the network, which keeps running while processes are paused. */
    private void runAfterNetworkDelay(Runnable action) {
        time.at(time.now().nanos() + (long) (NANOS_PER_MILLI * (0.2 + 3 * random.nextDouble())), action);
    }

    private static Exception timeoutException() {
        return new IllegalStateException("no response in time");
    }
}
