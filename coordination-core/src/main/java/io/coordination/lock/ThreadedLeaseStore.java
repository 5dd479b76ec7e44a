package io.coordination.lock;

import io.coordination.runtime.BriefSpin;
import io.coordination.runtime.InterruptibleThread;
import io.coordination.runtime.Workers;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a blocking store on a few threads of its own, and answers in time in any case. Renewals have a thread that nothing else keeps busy. Other
 * calls for one resource run in order. If too many calls wait for a thread, further ones are answered as unknown at once.
 *
 * <p>A grant that comes after an unknown answer is told as well: only the manager knows whether it is still wanted.
 */
public final class ThreadedLeaseStore implements LeaseStore, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private static final int THREADS = 4;
    private static final int MOST_WAITING = 10_000;

    /** So many calls for one resource run in a row on a thread. Then other resources get their turn. */
    private static final int MOST_IN_A_ROW = 16;

    private final BlockingLeaseStore store;
    private final Duration patience;
    private final TimeSource time;
    private final ExecutorService calls;
    private final ExecutorService renewals;

    /** Sorted by deadline. Answered calls at its head go when another call comes. */
    private final Queue<Call<?>> unanswered = new ConcurrentLinkedQueue<>();

    /** One for all calls: a timer for each would cost more than the call of a quick store. */
    private final Alarm alarm;

    /** For each resource with a running call, the calls that come after it. */
    private final Map<Resource, Queue<Runnable>> following = new ConcurrentHashMap<>();

    /** The resource of the latest acquisition, if that came before the previous call for it had ended. */
    private volatile @Nullable Resource takenAgain;

    private volatile @Nullable Throwable problem;

    /** The latest exception of the store itself: a call often runs out of time before the store says why. */
    private volatile @Nullable Throwable lastFailure;

    /** Answers a call as unknown after {@code patience}. Scheduler and time source have the same clock. */
    public ThreadedLeaseStore(
            BlockingLeaseStore store, String name, Duration patience, TimeSource time, Scheduler scheduler) {
        this.store = store;
        this.patience = patience;
        this.time = time;
        this.alarm = new Alarm(scheduler, this::giveUpLateCalls);
        this.calls = Workers.atMost(THREADS, MOST_WAITING, name);
        this.renewals = Workers.atMost(1, MOST_WAITING, name + "-renewal");
    }

    @Override
    public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
        takenAgain = following.containsKey(request.resource()) ? request.resource() : null;
        new Call<AcquireAnswer>(
                        new Attempt(request),
                        AcquireAnswer.Unknown::new,
                        reply,
                        answer -> answer instanceof AcquireAnswer.Granted,
                        false)
                .on(call -> runInOrder(request.resource(), call));
    }

    @Override
    public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
        new Call<RenewAnswer>(() -> store.renew(request), RenewAnswer.Unknown::new, reply, answer -> false, false)
                .on(renewals);
    }

    @Override
    public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
        Callable<ReleaseAnswer> release = () -> {
            if (!releaseWithNext(resource, ticket)) {
                store.release(resource, ticket);
            }
            return new ReleaseAnswer.Released();
        };
        new Call<ReleaseAnswer>(release, ReleaseAnswer.Unknown::new, reply, answer -> false, true)
                .on(call -> runInOrder(resource, call));
    }

    /** Saves a trip to the store if the next call for the resource is an acquisition. */
    private boolean releaseWithNext(Resource resource, Ticket ticket) throws Exception {
        Queue<Runnable> queue = following.get(resource);
        if (queue != null && queue.isEmpty() && resource.equals(takenAgain)) {
            // On a busy machine this thread has often displaced the one that is about to ask again
            BriefSpin.giveWay();
        }
        if (queue != null
                && queue.peek() instanceof Call<?> next
                && !next.isAnswered()
                && next.work instanceof Attempt acquisition) {
            acquisition.granted = store.reacquire(ticket, acquisition.request);
            // A grant is told also if the call has run out of time meanwhile
            next.isDoneLate = acquisition.granted != null;
            return next.isDoneLate;
        }
        return false;
    }

    /** {@return what went wrong with the latest call; null if it was answered} */
    public @Nullable Throwable problem() {
        return problem;
    }

    /** Returns what endangers leases although the store answers, with the remedy; null if nothing is known. Blocks until the store has answered. */
    public @Nullable String warning() {
        if (problem != null) {
            return null;
        }
        CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
        new Call<Optional<String>>(
                        () -> Optional.ofNullable(store.warning()),
                        failure -> Optional.empty(),
                        answer::complete,
                        late -> false,
                        false)
                .on(calls);
        return answer.join().orElse(null);
    }

    /** Takes no more calls. Waits until the earlier ones are answered, but no longer than for any answer. */
    @Override
    public void close() {
        calls.shutdown();
        renewals.shutdown();
        try {
            boolean unused = calls.awaitTermination(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            InterruptibleThread.interruptAgain();
        }
        alarm.close();
    }

    private long giveUpLateCalls() {
        while (true) {
            Call<?> first = unanswered.peek();
            if (first == null) {
                return Alarm.NEVER;
            }
            if (!first.isAnswered() && first.deadline > time.nanos()) {
                return first.deadline;
            }
            if (unanswered.remove(first)) {
                first.giveUp();
            }
        }
    }

    /** Runs a call when those for the same resource that came before it have ended, which mostly is at once. */
    private void runInOrder(Resource resource, Runnable call) {
        Queue<Runnable> first = new ConcurrentLinkedQueue<>();
        Queue<Runnable> open = following.compute(resource, (same, queue) -> {
            if (queue != null) {
                queue.add(call);
            }
            return queue == null ? first : queue;
        });
        if (open == first) {
            try {
                calls.execute(() -> runAll(resource, call));
            } catch (RejectedExecutionException full) {
                // Calls that were added meanwhile end by their timers
                following.remove(resource);
                throw full;
            }
        }
    }

    private void runAll(Resource resource, Runnable first) {
        int done = 0;
        for (Runnable call = first; call != null; call = next(resource)) {
            if (++done > MOST_IN_A_ROW) {
                Runnable later = call;
                try {
                    calls.execute(() -> runAll(resource, later));
                    return;
                } catch (RejectedExecutionException full) {
                    // It goes on here.
                }
            }
            try {
                call.run();
            } catch (RuntimeException | Error broken) {
                log.error(
                        "An answer about {} could not be dealt with. Later steps still run. Please report this as a bug.",
                        resource,
                        broken);
            }
        }
    }

    private @Nullable Runnable next(Resource resource) {
        Runnable[] next = new Runnable[1];
        following.computeIfPresent(resource, (same, queue) -> {
            next[0] = queue.poll();
            return next[0] == null ? null : queue;
        });
        return next[0];
    }

    private final class Attempt implements Callable<AcquireAnswer> {
        private final LeaseRequest request;

        /** The answer that came with the release before it; null if none did. */
        private @Nullable AcquireAnswer granted;

        Attempt(LeaseRequest request) {
            this.request = request;
        }

        @Override
        public AcquireAnswer call() throws Exception {
            return granted != null ? granted : store.acquire(request);
        }
    }

    /** One call, answered by its thread or by the timer. */
    private final class Call<A> implements Runnable {

        private final Callable<A> work;
        private final Function<Throwable, A> unknown;
        private final Consumer<? super A> reply;
        private final Predicate<A> isToldLate;
        private boolean isDoneLate;
        private final AtomicBoolean isAnswered = new AtomicBoolean();
        final long deadline = time.nanos() + patience.toNanos();

        /**
         * @param isToldLate whether an answer is told after the call was answered as unknown
         * @param isDoneLate whether the call is made after it was answered as unknown
         */
        Call(
                Callable<A> work,
                Function<Throwable, A> unknown,
                Consumer<? super A> reply,
                Predicate<A> isToldLate,
                boolean isDoneLate) {
            this.work = work;
            this.unknown = unknown;
            this.reply = reply;
            this.isToldLate = isToldLate;
            this.isDoneLate = isDoneLate;
        }

        void on(Executor threads) {
            for (Call<?> first = unanswered.peek(); first != null && first.isAnswered(); first = unanswered.peek()) {
                unanswered.remove(first);
            }
            unanswered.add(this);
            alarm.ringNoLaterThan(deadline);
            try {
                threads.execute(this);
            } catch (RejectedExecutionException full) {
                fail(new RejectedExecutionException(
                        "More than " + MOST_WAITING + " calls wait for the store, or it is closed.", full));
            }
        }

        boolean isAnswered() {
            return isAnswered.get();
        }

        @Override
        public void run() {
            if (isAnswered.get() && !isDoneLate) {
                return;
            }
            A answer;
            try {
                answer = work.call();
            } catch (Exception | LinkageError failure) {
                lastFailure = failure;
                fail(failure);
                return;
            }
            problem = null;
            lastFailure = null;
            if (isAnswered.compareAndSet(false, true) || isToldLate.test(answer)) {
                reply.accept(answer);
            }
        }

        void giveUp() {
            Throwable before = lastFailure;
            fail(new TimeoutException("no answer within " + patience.toMillis() + " ms"
                    + (before == null ? "" : "; a call before has failed: " + before)));
        }

        private void fail(Throwable failure) {
            if (isAnswered.compareAndSet(false, true)) {
                problem = failure;
                reply.accept(unknown.apply(failure));
            }
        }
    }
}
