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

/** Records the locks that the application has taken, and how they ended. */
final class TakenLocks implements LockObserver {

    private final Monitor monitor;

    /** Since the last test. */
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
            // Most are short: it is among the last ones.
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

    /** Calls something, and fails unless it takes a lock, keeps it, and gives it back. */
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

    /** Tests that expect something checked see it as such. */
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
                return "Expected the call to give the lock " + expected
                        + " back, but the application still has it. A lock ends with its method, with the stage that this"
                        + " returns, or with the transaction that runs already: wait for that within the call.";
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
            return "none: the application has it since before the call.";
        }
        List<Resource> others = all.subList(before, all.size()).stream()
                .map(taken -> taken.resource)
                .toList();
        return others.isEmpty()
                ? "none. An annotated method takes its lock when it is called on a bean of the application, from outside of it."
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
