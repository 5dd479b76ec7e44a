package io.coordination.lock;

import io.coordination.lock.CallQueue.Batch;
import io.coordination.lock.internal.FreeLockPolling;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends one batch to a blocking store. */
final class BatchSender {

    /** A call and the store's response to it. */
    record SentCall(StoreCall call, CompletableFuture<?> response) {}

    private static final ReleaseAnswer RELEASED = new ReleaseAnswer.Released();

    private final BlockingLeaseStore store;
    private final UnansweredSearches unansweredSearches = new UnansweredSearches();

    /** Null if the store accepts only one request per batch. */
    private final @Nullable LeaseBatches batches;

    volatile @Nullable FreeLockPolling polling;

    BatchSender(BlockingLeaseStore store) {
        this.store = store;
        this.batches = store.batches();
    }

    boolean supportsBatches() {
        return batches != null;
    }

    boolean isBlocking() {
        return batches == null || !batches.isAsynchronous();
    }

    /**
     * Sends a batch. Returns its calls, followed by its reacquisition if that was granted. Never throws: a failure is
     * reported through the futures of the calls.
     */
    List<SentCall> send(Batch batch) {
        List<SentCall> sent = new ArrayList<>(sendCalls(batch));
        FreeLockPolling poller = polling;
        if (poller != null) {
            sent.replaceAll(each -> track(poller, batch, each));
        }
        sent.replaceAll(this::trackSearches);
        return sent;
    }

    private static SentCall track(FreeLockPolling polling, Batch batch, SentCall sent) {
        StoreCall call = sent.call();
        if (call.kind == StoreCall.Kind.RELEASE) {
            polling.forget(call.resource, call.ticket);
        }
        return batch.kind() == StoreCall.Kind.ACQUIRE
                ? new SentCall(
                        call,
                        sent.response().thenApply(answer -> polling.track(call.request(), (AcquireAnswer) answer)))
                : sent;
    }

    long forgottenSearches() {
        return unansweredSearches.forgotten();
    }

    /** Records a search that fails, and extends the release that follows it to all permits. */
    private SentCall trackSearches(SentCall sent) {
        StoreCall call = sent.call();
        Permit first = call.kind == StoreCall.Kind.ACQUIRE ? call.request().permit() : null;
        if (first != null) {
            return new SentCall(call, sent.response().whenComplete((answer, failure) -> {
                if (failure != null) {
                    unansweredSearches.add(first, call.ticket);
                }
            }));
        }
        List<LeaseRelease> others = call.kind == StoreCall.Kind.RELEASE
                ? unansweredSearches.otherPermits(call.resource, call.ticket)
                : List.of();
        if (others.isEmpty()) {
            return sent;
        }
        // Only after the first release, so that a store that is down gets no further requests
        return new SentCall(
                call,
                sent.response().thenCompose(released -> releaseAll(others)).thenApply(released -> {
                    unansweredSearches.remove(call.resource, call.ticket);
                    return RELEASED;
                }));
    }

    private CompletableFuture<?> releaseAll(List<LeaseRelease> releases) {
        try {
            if (batches != null) {
                return CompletableFuture.allOf(batches.release(releases).toArray(CompletableFuture<?>[]::new));
            }
            for (LeaseRelease release : releases) {
                store.release(release.resource(), release.ticket());
            }
            return CompletableFuture.completedFuture(RELEASED);
        } catch (Exception failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private List<SentCall> sendCalls(Batch batch) {
        List<StoreCall> calls = batch.calls();
        try {
            StoreCall reacquisition = isBlocking() ? batch.reacquisition() : null;
            AcquireAnswer granted =
                    reacquisition == null ? null : store.reacquire(calls.get(0).ticket, reacquisition.request());
            if (reacquisition != null && granted != null) {
                return List.of(completedCall(calls.get(0), RELEASED), completedCall(reacquisition, granted));
            }
            if (batches == null) {
                return List.of(completedCall(calls.get(0), sendSingle(calls.get(0))));
            }
            List<? extends CompletableFuture<?>> responses = sendBatch(batches, batch);
            List<SentCall> sent = new ArrayList<>();
            for (int i = 0; i < calls.size(); i++) {
                sent.add(new SentCall(calls.get(i), responses.get(i)));
            }
            return sent;
        } catch (Exception | Error failure) {
            return calls.stream()
                    .map(call -> new SentCall(call, CompletableFuture.failedFuture(failure)))
                    .toList();
        }
    }

    private Object sendSingle(StoreCall call) throws Exception {
        return switch (call.kind) {
            case ACQUIRE -> store.acquire(call.request());
            case RENEW -> store.renew(call.request());
            case RELEASE -> {
                store.release(call.resource, call.ticket);
                yield RELEASED;
            }
        };
    }

    private static List<? extends CompletableFuture<?>> sendBatch(LeaseBatches batches, Batch batch) throws Exception {
        Stream<StoreCall> calls = batch.calls().stream();
        return switch (batch.kind()) {
            case ACQUIRE -> batches.acquire(calls.map(StoreCall::request).toList());
            case RENEW -> batches.renew(calls.map(StoreCall::request).toList());
            case RELEASE ->
                batches.release(calls.map(call -> new LeaseRelease(call.resource, call.ticket))
                        .toList());
        };
    }

    private static SentCall completedCall(StoreCall call, Object response) {
        return new SentCall(call, CompletableFuture.completedFuture(response));
    }
}
