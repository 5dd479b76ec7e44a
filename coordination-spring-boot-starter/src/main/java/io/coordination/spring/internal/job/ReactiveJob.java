package io.coordination.spring.internal.job;

import io.coordination.job.JobTick;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.job.ScheduledCall;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Runs a job that returns a Mono or Flux. A subscription made by the scheduler carries the scheduled call in its
 * context, and claims the {@linkplain JobTick tick} (one scheduled execution) before it acquires the lock.
 */
public record ReactiveJob(JobMethod job, MethodCall inner) implements MethodCall {

    @Override
    @SuppressWarnings("unchecked")
    public Object run(MethodInvocation invocation) throws Throwable {
        // Copies of an invocation share its attributes, so the publisher sees the call of each subscription
        Flux<Object> locked = Flux.from((Publisher<Object>) Objects.requireNonNull(inner.run(invocation)));
        Flux<Object> values = Flux.deferContextual(context -> {
            ScheduledCall call = context.getOrDefault(ScheduledCall.class, null);
            return call != null && call.enter(invocation) ? runAttempt(call, locked) : locked;
        });
        return job.locked().returnType() == ReturnType.MONO ? values.singleOrEmpty() : values;
    }

    /** Finishes the attempt before outer advice, which may retry it, is notified of termination. */
    private Flux<Object> runAttempt(ScheduledCall call, Flux<Object> locked) {
        AtomicBoolean hasFinished = new AtomicBoolean();
        Consumer<@Nullable Throwable> finish = failure -> {
            if (hasFinished.compareAndSet(false, true)) {
                call.leave();
                call.finish(failure);
            }
        };
        Mono<JobTick> claim = Mono.fromSupplier(() -> job.begin(call));
        return (Schedulers.isInNonBlockingThread() ? claim.subscribeOn(Schedulers.boundedElastic()) : claim)
                .flatMapMany(tick -> locked.contextWrite(context -> context.put(JobTick.class, tick)))
                .doOnComplete(() -> finish.accept(null))
                .doOnError(finish)
                .doOnCancel(() -> finish.accept(new CancellationException()));
    }
}
