package io.coordination.test;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A store in front of another, which fails when told to. Safe for any thread. */
public final class FaultyStore implements LeaseStore {

    /** How a call fails. */
    public enum Fault {
        /** It is passed on and answered. */
        NONE,
        /** It never reaches the store; the answer is unknown. */
        REQUEST_LOST,
        /** The store does it; the answer is unknown all the same. */
        REPLY_LOST,
        /** It throws, which a store must not, and does nothing. */
        THROWS,
        /** It does nothing and never answers, which a store must not either. */
        SILENT
    }

    private final LeaseStore target;
    private final AtomicInteger acquisitions = new AtomicInteger();
    private final AtomicInteger renewals = new AtomicInteger();
    private final AtomicInteger releases = new AtomicInteger();
    private volatile Fault onAcquire = Fault.NONE;
    private volatile Fault onRenew = Fault.NONE;
    private volatile Fault onRelease = Fault.NONE;

    /**
     * A store that does as another one until it is told of a fault.
     *
     * @param target what is asked
     */
    public FaultyStore(LeaseStore target) {
        this.target = target;
    }

    /**
     * Says what happens to acquisitions from now on.
     *
     * @param fault which one
     */
    public void onAcquire(Fault fault) {
        onAcquire = fault;
    }

    /**
     * Says what happens to renewals from now on.
     *
     * @param fault which one
     */
    public void onRenew(Fault fault) {
        onRenew = fault;
    }

    /**
     * Says what happens to releases from now on.
     *
     * @param fault which one
     */
    public void onRelease(Fault fault) {
        onRelease = fault;
    }

    /** {@return how many acquisitions were asked for} */
    public int acquisitions() {
        return acquisitions.get();
    }

    /** {@return how many renewals were asked for} */
    public int renewals() {
        return renewals.get();
    }

    /** {@return how many releases were asked for} */
    public int releases() {
        return releases.get();
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        acquisitions.incrementAndGet();
        FaultyStore.<AcquireAnswer>inject(
                onAcquire, out -> target.acquire(request, out), reply, new AcquireAnswer.Unknown(cause()));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        renewals.incrementAndGet();
        FaultyStore.<RenewAnswer>inject(
                onRenew, out -> target.renew(request, out), reply, new RenewAnswer.Unknown(cause()));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        releases.incrementAndGet();
        FaultyStore.<ReleaseAnswer>inject(
                onRelease, out -> target.release(resource, ticket, out), reply, new ReleaseAnswer.Unknown(cause()));
    }

    @Override
    public Duration longestLease() {
        return target.longestLease();
    }

    private static <A> void inject(
            Fault fault, Consumer<Consumer<? super A>> call, Consumer<? super A> reply, A unknown) {
        switch (fault) {
            case NONE -> call.accept(reply);
            case REQUEST_LOST -> reply.accept(unknown);
            case REPLY_LOST -> call.accept(answer -> reply.accept(unknown));
            case THROWS -> throw new IllegalStateException("injected: the store throws");
            case SILENT -> {}
        }
    }

    private static Throwable cause() {
        return new IllegalStateException("injected: the store does not answer");
    }
}
