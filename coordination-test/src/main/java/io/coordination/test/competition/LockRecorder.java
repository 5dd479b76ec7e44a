package io.coordination.test.competition;

import io.coordination.lock.EndedLease;
import io.coordination.lock.FencingToken;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockObserver;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;

/** Records the locks that the application has acquired, and how their leases ended. */
final class LockRecorder implements LockObserver {

    private final Monitor monitor;

    /** The acquisitions since the previous test ended. */
    private final List<Acquisition> acquisitions = new ArrayList<>();

    private static final class Acquisition {

        final Resource resource;
        final FencingToken token;
        boolean hasEnded;
        LeaseLoss.@Nullable Reason loss;

        Acquisition(Resource resource, FencingToken token) {
            this.resource = resource;
            this.token = token;
        }
    }

    LockRecorder(Duration timeout) {
        monitor = new Monitor(timeout);
    }

    @Override
    public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
        monitor.run(() -> acquisitions.add(new Acquisition(resource, token)));
    }

    @Override
    public void ended(EndedLease ended) {
        monitor.run(() -> {
            // Search backwards, because most leases are short and so are among the latest.
            for (int i = acquisitions.size() - 1; i >= 0; i--) {
                Acquisition acquisition = acquisitions.get(i);
                if (acquisition.resource.equals(ended.resource()) && acquisition.token.equals(ended.token())) {
                    acquisition.hasEnded = true;
                    acquisition.loss = ended.loss();
                    return;
                }
            }
        });
    }

    void reset() {
        monitor.run(acquisitions::clear);
    }

    /** Runs a call, and fails unless it acquires a lock, keeps it, and releases it. */
    void verify(Resource resource, Executable call) {
        int startIndex = monitor.call(acquisitions::size);
        Throwable failure = null;
        try {
            call.execute();
        } catch (Throwable thrown) {
            failure = thrown;
        }
        String failureMessage = failureMessage(resource, startIndex);
        if (failureMessage != null) {
            throw new AssertionError(failureMessage, failure);
        }
        if (failure != null) {
            throw LockRecorder.<RuntimeException>sneakyThrow(failure);
        }
    }

    /** Rethrows a failure unwrapped, so that tests can expect checked exceptions. */
    @SuppressWarnings("unchecked")
    private static <X extends Throwable> X sneakyThrow(Throwable failure) throws X {
        throw (X) failure;
    }

    private @Nullable String failureMessage(Resource expected, int startIndex) {
        boolean hasEnded = monitor.await(
                () -> acquisitionsSince(startIndex, expected).stream().allMatch(acquisition -> acquisition.hasEnded));
        return monitor.<@Nullable String>call(() -> {
            List<Acquisition> matching = acquisitionsSince(startIndex, expected);
            if (matching.isEmpty()) {
                return "Expected the call to take the lock " + expected + ", but it took "
                        + describeActual(expected, startIndex);
            }
            if (!hasEnded) {
                return "Expected the call to release the lock " + expected
                        + ", but the application still holds it. A lock is released when its method returns,"
                        + " when the returned stage completes, or when an enclosing transaction ends: wait for"
                        + " that within the call.";
            }
            return matching.stream()
                    .filter(acquisition -> acquisition.loss != null)
                    .findFirst()
                    .map(lost ->
                            "Expected the call to keep the lock " + expected + ", but it was lost: " + lost.loss + ".")
                    .orElse(null);
        });
    }

    private String describeActual(Resource expected, int startIndex) {
        if (acquisitions.subList(0, startIndex).stream()
                .anyMatch(
                        acquisition -> Permits.matcher(expected).test(acquisition.resource) && !acquisition.hasEnded)) {
            return "none: the application already held it before the call.";
        }
        List<Resource> otherResources = acquisitions.subList(startIndex, acquisitions.size()).stream()
                .map(acquisition -> acquisition.resource)
                .toList();
        return otherResources.isEmpty()
                ? "none. An annotated method takes its lock only when it is called on a bean of the"
                        + " application, from outside that bean."
                : describe(otherResources) + ".";
    }

    private List<Acquisition> acquisitionsSince(int startIndex, Resource resource) {
        return acquisitions.subList(startIndex, acquisitions.size()).stream()
                .filter(acquisition -> Permits.matcher(resource).test(acquisition.resource))
                .toList();
    }

    static String describe(Collection<Resource> resources) {
        return resources.isEmpty()
                ? "none"
                : resources.stream().distinct().map(Resource::toString).collect(Collectors.joining(", "));
    }
}
