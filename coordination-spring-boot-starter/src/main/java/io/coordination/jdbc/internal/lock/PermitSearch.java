package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.internal.connection.Session;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles a batch of lease requests, some of which {@linkplain LeaseRequest#permit() search for a free permit}.
 * PostgreSQL finds and acquires permits in one statement; other databases read the permit rows first. A search that
 * loses its permit to a concurrent search is retried.
 */
public record PermitSearch(LeaseProtocol protocol, Session jdbc, Set<WakeUp> wakeUps) {

    private static final int MAX_ATTEMPTS = 4;

    /** The number of permits to read first. The rest are read only if none of these is available. */
    private static final int INITIAL_READ_SIZE = 8;

    public List<AcquireAnswer> acquire(List<LeaseRequest> requests) {
        Map<LeaseRequest, AcquireAnswer> responses = tryAcquire(
                requests.stream().filter(request -> request.permit() == null).toList());
        for (int attempt = 0; attempt < MAX_ATTEMPTS && responses.size() < requests.size(); attempt++) {
            search(
                    requests.stream()
                            .filter(request -> !responses.containsKey(request))
                            .toList(),
                    responses);
        }
        // After the last attempt, report the lock as busy; the lock manager then tries other permits
        AcquireAnswer outOfAttempts = new AcquireAnswer.Busy(Duration.ZERO, null);
        return requests.stream()
                .map(request -> responses.getOrDefault(request, outOfAttempts))
                .toList();
    }

    private void search(List<LeaseRequest> searches, Map<LeaseRequest, AcquireAnswer> responses) {
        List<FoundPermit> results = protocol.rows().searchPermits(jdbc, searches);
        searches.forEach(search -> responses.put(search, new AcquireAnswer.NoFreePermit()));
        Map<Permit, LeaseRequest> toAcquire = new HashMap<>();
        Set<Resource> chosen = new HashSet<>();
        for (FoundPermit found : results == null ? findAvailablePermits(searches) : results) {
            LeaseRequest search = searches.get(found.searchIndex());
            Permit permit = firstPermit(search).withNumber(found.number());
            responses.remove(search);
            if (found.tokenBase() != 0) {
                responses.put(
                        search,
                        new AcquireAnswer.PermitGranted(
                                permit, protocol.toUncontendedGrant(search, found.tokenBase())));
            } else if (found.needsAcquisition() && chosen.add(permit.resource())) {
                toAcquire.put(permit, search);
            }
        }
        tryAcquirePermits(toAcquire, responses);
    }

    private void tryAcquirePermits(Map<Permit, LeaseRequest> searches, Map<LeaseRequest, AcquireAnswer> responses) {
        Map<LeaseRequest, AcquireAnswer> acquireResponses = tryAcquire(searches.entrySet().stream()
                .map(search -> search.getValue().only(search.getKey()))
                .toList());
        List<LeaseRelease> rejected = new ArrayList<>();
        searches.forEach((permit, search) -> {
            if (acquireResponses.get(search.only(permit)) instanceof AcquireAnswer.Granted granted) {
                responses.put(search, new AcquireAnswer.PermitGranted(permit, granted));
            } else {
                rejected.add(new LeaseRelease(permit.resource(), search.ticket()));
            }
        });
        if (!rejected.isEmpty()) {
            // The tickets of the rejected requests are now queued for these permits, so withdraw them
            protocol.release(jdbc, rejected, wakeUps);
        }
    }

    private Map<LeaseRequest, AcquireAnswer> tryAcquire(List<LeaseRequest> requests) {
        List<AcquireAnswer> responses = requests.isEmpty() ? List.of() : protocol.acquire(jdbc, requests, wakeUps);
        Map<LeaseRequest, AcquireAnswer> byRequest = new HashMap<>();
        for (int i = 0; i < requests.size(); i++) {
            byRequest.put(requests.get(i), responses.get(i));
        }
        return byRequest;
    }

    /** Chooses a different available permit for each search. */
    private List<FoundPermit> findAvailablePermits(List<LeaseRequest> searches) {
        List<FoundPermit> found = new ArrayList<>();
        Set<Resource> chosen = new HashSet<>();
        List<Integer> pending = IntStream.range(0, searches.size()).boxed().collect(Collectors.toList());
        for (int maxPermits : List.of(INITIAL_READ_SIZE, LockOptions.MAXIMUM_PERMITS)) {
            List<Resource> candidates = pending.stream()
                    .flatMap(i -> candidatePermits(firstPermit(searches.get(i)), maxPermits))
                    .map(Permit::resource)
                    .distinct()
                    .toList();
            Map<Resource, LeaseRow> rows = protocol.rows().readLocks(jdbc, candidates);
            pending.removeIf(i -> {
                LeaseRequest search = searches.get(i);
                Optional<Permit> available = candidatePermits(firstPermit(search), maxPermits)
                        .filter(permit ->
                                isAvailable(rows.get(permit.resource()), search) && chosen.add(permit.resource()))
                        .findFirst();
                available.ifPresent(permit -> found.add(new FoundPermit(i, permit.number(), 0, true)));
                return available.isPresent() || firstPermit(search).limit() <= maxPermits;
            });
        }
        return found;
    }

    private boolean isAvailable(@Nullable LeaseRow row, LeaseRequest search) {
        return row == null || row.isAvailableTo(protocol.rows().encode(search.ticket()));
    }

    private static Stream<Permit> candidatePermits(Permit firstPermit, int maxPermits) {
        return IntStream.range(0, Math.min(maxPermits, firstPermit.limit())).mapToObj(firstPermit::plus);
    }

    private static Permit firstPermit(LeaseRequest search) {
        return Objects.requireNonNull(search.permit());
    }
}
