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

/** A store decorator that injects failures on demand. Thread-safe. */
public final class FaultyStore implements LeaseStore {

    /** How a call fails. */
    public enum Fault {
        /** The call is delegated and answered normally. */
        NONE,
        /** The request never reaches the store, and the result is reported as unknown. */
        REQUEST_LOST,
        /** The store processes the request, but the result is reported as unknown. */
        REPLY_LOST,
        /** The call throws an exception without any effect, which violates the store contract. */
        THROWS,
        /** The call has no effect and never replies, which also violates the store contract. */
        SILENT
    }

    private final LeaseStore delegate;
    private final AtomicInteger acquisitions = new AtomicInteger();
    private final AtomicInteger renewals = new AtomicInteger();
    private final AtomicInteger releases = new AtomicInteger();
    private volatile Fault onAcquire = Fault.NONE;
    private volatile Fault onRenew = Fault.NONE;
    private volatile Fault onRelease = Fault.NONE;

    /** Creates a store that delegates all calls until a fault is set. */
    public FaultyStore(LeaseStore delegate) {
        this.delegate = delegate;
    }

    /** Sets the fault for subsequent acquisitions. */
    public void onAcquire(Fault fault) {
        onAcquire = fault;
    }

    /** Sets the fault for subsequent renewals. */
    public void onRenew(Fault fault) {
        onRenew = fault;
    }

    /** Sets the fault for subsequent releases. */
    public void onRelease(Fault fault) {
        onRelease = fault;
    }

    /** {@return the number of acquisitions requested} */
    public int acquisitions() {
        return acquisitions.get();
    }

    /** {@return the number of renewals requested} */
    public int renewals() {
        return renewals.get();
    }

    /** {@return the number of releases requested} */
    public int releases() {
        return releases.get();
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        acquisitions.incrementAndGet();
        FaultyStore.<AcquireAnswer>inject(
                onAcquire,
                callback -> delegate.acquire(request, callback),
                reply,
                new AcquireAnswer.Unknown(injectedFailure()));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        renewals.incrementAndGet();
        FaultyStore.<RenewAnswer>inject(
                onRenew,
                callback -> delegate.renew(request, callback),
                reply,
                new RenewAnswer.Unknown(injectedFailure()));
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        releases.incrementAndGet();
        FaultyStore.<ReleaseAnswer>inject(
                onRelease,
                callback -> delegate.release(resource, ticket, callback),
                reply,
                new ReleaseAnswer.Unknown(injectedFailure()));
    }

    @Override
    public Duration longestLease() {
        return delegate.longestLease();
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

    private static Throwable injectedFailure() {
        return new IllegalStateException("injected: the store does not answer");
    }
}
