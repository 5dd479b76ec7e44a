package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.springframework.core.NestedExceptionUtils;

/**
 * Searches for a free permit in a Redis with shards, where the permits of a lock are in different hash slots. If the
 * first permit is busy or its slot is moving, one round trip checks all the others, and a second one acquires a free
 * permit.
 *
 * @param acquireFirst acquires the lock of each request, or its first permit
 * @param checkFree finds out whether each lock is free
 */
record ShardedPermits(
        Function<List<LeaseRequest>, List<CompletableFuture<AcquireAnswer>>> acquireFirst,
        Function<List<Resource>, List<CompletableFuture<Boolean>>> checkFree) {

    List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) {
        List<CompletableFuture<AcquireAnswer>> answers = acquireFirst.apply(requests);
        return IntStream.range(0, requests.size())
                .mapToObj(i -> ifRefused(answers.get(i), refusal -> tryOtherPermits(requests.get(i), refusal)))
                .toList();
    }

    private CompletableFuture<AcquireAnswer> tryOtherPermits(
            LeaseRequest request, CompletableFuture<AcquireAnswer> firstRefusal) {
        Permit first = request.permit();
        if (first == null) {
            return firstRefusal;
        }
        List<Permit> others =
                IntStream.range(1, first.limit()).mapToObj(first::plus).toList();
        List<CompletableFuture<Boolean>> checks =
                checkFree.apply(others.stream().map(Permit::resource).toList());
        CompletableFuture<AcquireAnswer> result = firstRefusal;
        for (int i = 0; i < others.size(); i++) {
            Permit other = others.get(i);
            CompletableFuture<Boolean> check = checks.get(i);
            result = ifRefused(
                    result, refusal -> check.thenCompose(isFree -> isFree ? tryPermit(other, request) : refusal));
        }
        return result;
    }

    private CompletableFuture<AcquireAnswer> tryPermit(Permit permit, LeaseRequest request) {
        return acquireFirst
                .apply(List.of(new LeaseRequest(
                        permit.resource(),
                        request.ticket(),
                        request.lease(),
                        request.holder(),
                        request.sentAt(),
                        permit)))
                .get(0);
    }

    /** Any other failure ends the search, because Redis may have granted that permit. */
    private static CompletableFuture<AcquireAnswer> ifRefused(
            CompletableFuture<AcquireAnswer> attempt, UnaryOperator<CompletableFuture<AcquireAnswer>> next) {
        return attempt.handle((answer, failure) -> failure == null
                        ? answer instanceof AcquireAnswer.NoFreePermit
                        : NestedExceptionUtils.getMostSpecificCause(failure) instanceof SlotMovingException)
                .thenCompose(isRefused -> isRefused ? next.apply(attempt) : attempt);
    }
}
