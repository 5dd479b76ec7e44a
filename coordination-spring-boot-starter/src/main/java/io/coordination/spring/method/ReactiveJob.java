package io.coordination.spring.method;

import io.coordination.job.JobTick;
import io.coordination.spring.job.JobPublishers;
import io.coordination.spring.job.ScheduledCall;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SignalType;

/** Runs a job that returns a Mono or Flux. Spring subscribes once for each tick, on a thread of the scheduler, which may wait for the claim. */
record ReactiveJob(JobMethod job, MethodCall inner) implements MethodCall {

    @Override
    @SuppressWarnings("unchecked")
    public Object run(MethodInvocation invocation) throws Throwable {
        // Copies of an invocation share its attributes, so the publisher sees those of each subscription
        Flux<Object> locked = Flux.from((Publisher<Object>) Objects.requireNonNull(inner.run(invocation)));
        Flux<Object> values = JobPublishers.mark(
                Flux.defer(() -> subscription(invocation, locked)),
                Objects.requireNonNull(invocation.getThis()),
                invocation.getMethod());
        return job.locked().result() == ReturnType.MONO ? values.singleOrEmpty() : values;
    }

    private Flux<Object> subscription(MethodInvocation invocation, Flux<Object> locked) {
        ScheduledCall call = job.enter(invocation);
        if (call == null) {
            return locked;
        }
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Flux<Object> values;
        try {
            JobTick tick = job.begin(call);
            values = tick == null ? Flux.empty() : locked.contextWrite(context -> context.put(JobTick.class, tick));
        } catch (RuntimeException refused) {
            values = Flux.error(refused);
        } finally {
            call.leave();
        }
        return values.doOnError(failure::set)
                .doFinally(signal ->
                        call.finish(signal == SignalType.CANCEL ? new CancellationException() : failure.get()));
    }
}
