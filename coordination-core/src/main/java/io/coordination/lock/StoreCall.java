package io.coordination.lock;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A pending request to a blocking store, with the callers waiting for its response. It belongs to one
 * {@link CallQueue}.
 */
final class StoreCall {

    enum Kind {
        ACQUIRE,
        RELEASE,
        RENEW
    }

    final Kind kind;
    final Resource resource;
    final Ticket ticket;

    /** The lease request, or null for a release. */
    private @Nullable LeaseRequest request;

    /** The callers that have not received a response yet. Always includes the latest caller. */
    final List<Caller> callers = new ArrayList<>(1);

    /** The next acquisition or release to send for the same resource. */
    @Nullable
    StoreCall next;

    /** The time at which this call was queued, on the monotonic clock. */
    long queuedAt;

    boolean isSent;
    boolean isDone;

    /** A caller that waits for the response until its deadline. */
    static final class Caller {
        final Kind kind;
        final Consumer<Object> responseHandler;
        long deadline;
        boolean isAnswered;

        Caller(Kind kind, Consumer<Object> responseHandler) {
            this.kind = kind;
            this.responseHandler = responseHandler;
        }
    }

    private StoreCall(
            Kind kind,
            Resource resource,
            Ticket ticket,
            @Nullable LeaseRequest request,
            Consumer<Object> responseHandler) {
        this.kind = kind;
        this.resource = resource;
        this.ticket = ticket;
        this.request = request;
        callers.add(new Caller(kind, responseHandler));
    }

    private StoreCall(Kind kind, LeaseRequest request, Consumer<Object> responseHandler) {
        this(kind, request.resource(), request.ticket(), request, responseHandler);
    }

    static StoreCall acquire(LeaseRequest request, Consumer<? super AcquireAnswer> responseHandler) {
        return new StoreCall(Kind.ACQUIRE, request, answer -> responseHandler.accept((AcquireAnswer) answer));
    }

    static StoreCall renew(LeaseRequest request, Consumer<? super RenewAnswer> responseHandler) {
        return new StoreCall(Kind.RENEW, request, answer -> responseHandler.accept((RenewAnswer) answer));
    }

    static StoreCall release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> responseHandler) {
        return new StoreCall(
                Kind.RELEASE, resource, ticket, null, answer -> responseHandler.accept((ReleaseAnswer) answer));
    }

    static Object createUnknownAnswer(Kind kind, Throwable cause) {
        return switch (kind) {
            case ACQUIRE -> new AcquireAnswer.Unknown(cause);
            case RELEASE -> new ReleaseAnswer.Unknown(cause);
            case RENEW -> new RenewAnswer.Unknown(cause);
        };
    }

    LeaseRequest request() {
        return Objects.requireNonNull(request, "a release has no request");
    }

    /** Replaces this request with that of a retry. The response is delivered to the callers of both. */
    void merge(StoreCall retry) {
        request = retry.request;
        callers.removeIf(caller -> caller.isAnswered);
        callers.addAll(retry.callers);
    }

    Caller latestCaller() {
        return callers.getLast();
    }
}
