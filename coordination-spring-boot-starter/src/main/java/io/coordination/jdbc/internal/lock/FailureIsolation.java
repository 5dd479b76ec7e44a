package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.schema.MissingTableException;
import io.coordination.lock.Resource;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Prevents one blocked row or invalid request from failing the rest of its batch. After a failure, it excludes the rows
 * that another transaction has locked, or otherwise splits the batch. Blocked rows are remembered, so that later
 * batches do not wait for them again.
 */
public final class FailureIsolation {

    private static final int MAX_BLOCKED_RESOURCES = 10_000;

    private final Function<List<Resource>, Set<Resource>> blockedResourceFinder;
    private final Duration timeout;
    private final Set<Resource> blockedResources = ConcurrentHashMap.newKeySet();

    private record Request<R, A>(R request, Resource resource, CompletableFuture<A> result) {}

    /**
     * @param blockedResourceFinder returns the resources whose rows are locked, without waiting
     * @param timeout the maximum time to spend isolating the cause of a failure
     */
    public FailureIsolation(Function<List<Resource>, Set<Resource>> blockedResourceFinder, Duration timeout) {
        this.blockedResourceFinder = blockedResourceFinder;
        this.timeout = timeout;
    }

    /** Returns a completed future for each request. The statements must be safe to repeat. */
    public <R, A> List<CompletableFuture<A>> run(
            List<R> requests, Function<R, Resource> resourceOf, Function<List<R>, List<A>> statements) {
        List<Request<R, A>> allRequests = new ArrayList<>();
        List<CompletableFuture<A>> results = new ArrayList<>();
        List<Resource> suspects = new ArrayList<>();
        for (R each : requests) {
            Request<R, A> request = new Request<>(each, resourceOf.apply(each), new CompletableFuture<>());
            allRequests.add(request);
            results.add(request.result());
            if (blockedResources.contains(request.resource())) {
                suspects.add(request.resource());
            }
        }
        try {
            List<Request<R, A>> remaining = suspects.isEmpty() ? allRequests : rejectBlocked(allRequests, suspects);
            DataAccessException failure = tryExecute(remaining, statements);
            if (failure != null) {
                isolate(remaining, statements, failure, System.nanoTime() + timeout.toNanos());
            }
        } catch (DataAccessException databaseFailure) {
            fail(allRequests, databaseFailure);
        }
        return results;
    }

    private <R, A> void isolate(
            List<Request<R, A>> failed,
            Function<List<R>, List<A>> statements,
            DataAccessException failure,
            long deadline) {
        if (failure instanceof CannotGetJdbcConnectionException
                || failure instanceof MissingTableException
                || System.nanoTime() - deadline > 0) {
            throw failure;
        }
        if (failed.size() == 1) {
            markBlocked(Set.of(failed.get(0).resource()));
            fail(failed, failure);
            return;
        }
        List<Request<R, A>> remaining =
                rejectBlocked(failed, failed.stream().map(Request::resource).toList());
        int half = remaining.size() / 2;
        for (List<Request<R, A>> batch : remaining.size() < failed.size()
                ? List.of(remaining)
                : List.of(remaining.subList(0, half), remaining.subList(half, remaining.size()))) {
            DataAccessException batchFailure = tryExecute(batch, statements);
            if (batchFailure != null) {
                isolate(batch, statements, batchFailure, deadline);
            }
        }
    }

    /** Returns the failure, or null if all requests were completed. */
    private static <R, A> @Nullable DataAccessException tryExecute(
            List<Request<R, A>> batch, Function<List<R>, List<A>> statements) {
        try {
            List<A> results = batch.isEmpty()
                    ? List.of()
                    : statements.apply(batch.stream().map(Request::request).toList());
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).result().complete(results.get(i));
            }
            return null;
        } catch (DataAccessException failure) {
            return failure;
        }
    }

    /**
     * Checks which of the suspected resources are currently blocked, fails the requests for those resources, and
     * returns the remaining requests.
     */
    private <R, A> List<Request<R, A>> rejectBlocked(List<Request<R, A>> requests, List<Resource> suspects) {
        Set<Resource> currentlyBlocked = blockedResourceFinder.apply(suspects);
        suspects.stream()
                .filter(resource -> !currentlyBlocked.contains(resource))
                .forEach(blockedResources::remove);
        markBlocked(currentlyBlocked);
        List<Request<R, A>> remaining = new ArrayList<>();
        for (Request<R, A> request : requests) {
            if (currentlyBlocked.contains(request.resource())) {
                request.result()
                        .completeExceptionally(
                                new SQLTransientException("Another transaction has locked the row of the lock "
                                        + request.resource() + ". Commit it, or roll it back."));
            } else {
                remaining.add(request);
            }
        }
        return remaining;
    }

    private void markBlocked(Set<Resource> currentlyBlocked) {
        if (blockedResources.size() >= MAX_BLOCKED_RESOURCES) {
            blockedResources.clear();
        }
        blockedResources.addAll(currentlyBlocked);
    }

    private static <R, A> void fail(List<Request<R, A>> requests, DataAccessException failure) {
        Throwable cause = failure.getCause() instanceof SQLException sql ? sql : failure;
        requests.forEach(request -> request.result().completeExceptionally(cause));
    }
}
