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
final class TakenLocks implements LockObserver {

    private final Monitor monitor;

    /** The acquisitions since the previous test ended. */
    private final List<Taken> all = new ArrayList<>();

    private static final class Taken {

        final Resource resource;
        final FencingToken token;
        boolean isOver;
        LeaseLoss.@Nullable Reason loss;

        Taken(Resource resource, FencingToken token) {
            this.resource = resource;
            this.token = token;
        }
    }

    TakenLocks(Duration patience) {
        monitor = new Monitor(patience);
    }

    @Override
    public void acquired(Resource resource, FencingToken token, Duration waited, boolean contended) {
        monitor.change(() -> all.add(new Taken(resource, token)));
    }

    @Override
    public void ended(EndedLease ended) {
        monitor.change(() -> {
            // Search backwards, because most leases are short and so are among the latest.
            for (int i = all.size() - 1; i >= 0; i--) {
                Taken taken = all.get(i);
                if (taken.resource.equals(ended.resource()) && taken.token.equals(ended.token())) {
                    taken.isOver = true;
                    taken.loss = ended.loss();
                    return;
                }
            }
        });
    }

    void forget() {
        monitor.change(all::clear);
    }

    /** Runs a call, and fails unless it acquires a lock, keeps it, and releases it. */
    void verify(Resource resource, Executable call) {
        int before = monitor.within(all::size);
        Throwable failure = null;
        try {
            call.execute();
        } catch (Throwable thrown) {
            failure = thrown;
        }
        String objection = objection(resource, before);
        if (objection != null) {
            throw new AssertionError(objection, failure);
        }
        if (failure != null) {
            throw TakenLocks.<RuntimeException>asItIs(failure);
        }
    }

    /** Rethrows a failure unwrapped, so that tests can expect checked exceptions. */
    @SuppressWarnings("unchecked")
    private static <X extends Throwable> X asItIs(Throwable failure) throws X {
        throw (X) failure;
    }

    private @Nullable String objection(Resource expected, int before) {
        boolean isOver = monitor.await(() -> since(before, expected).stream().allMatch(taken -> taken.isOver));
        return monitor.<@Nullable String>within(() -> {
            List<Taken> taken = since(before, expected);
            if (taken.isEmpty()) {
                return "Expected the call to take the lock " + expected + ", but it took " + instead(expected, before);
            }
            if (!isOver) {
                return "Expected the call to release the lock " + expected + ", but the application still holds it. A lock is released when its method returns," + " when the returned stage completes, or when an enclosing transaction ends: wait for" + " that within the call.";
            }
            return taken.stream()
                    .filter(each -> each.loss != null)
                    .findFirst()
                    .map(lost ->
                            "Expected the call to keep the lock " + expected + ", but it was lost: " + lost.loss + ".")
                    .orElse(null);
        });
    }

    private String instead(Resource expected, int before) {
        if (all.subList(0, before).stream()
                .anyMatch(taken -> Permits.of(expected).test(taken.resource) && !taken.isOver)) {
            return "none: the application already held it before the call.";
        }
        List<Resource> others = all.subList(before, all.size()).stream()
                .map(taken -> taken.resource)
                .toList();
        return others.isEmpty()
                ? "none. An annotated method takes its lock only when it is called on a bean of the" + " application, from outside that bean."
                : inWords(others) + ".";
    }

    private List<Taken> since(int before, Resource resource) {
        return all.subList(before, all.size()).stream()
                .filter(taken -> Permits.of(resource).test(taken.resource))
                .toList();
    }

    static String inWords(Collection<Resource> resources) {
        return resources.isEmpty()
                ? "none"
                : resources.stream().distinct().map(Resource::toString).collect(Collectors.joining(", "));
    }
}
