package io.coordination.spring.job;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Mono;

/**
 * Tracks the Mono or Flux of a scheduled method. Spring calls such a method once and subscribes on each tick (scheduled
 * execution). Loaded only if Reactor is present.
 */
final class JobPublishers {

    private JobPublishers() {}

    /**
     * Puts the {@link ScheduledCall} into the subscriber context. This operator also identifies the method behind
     * Spring's task, which holds only the publisher.
     */
    private static final class MarkerOperator extends FluxOperator<Object, Object> {

        private final ScheduledMethod method;
        private final ScheduledCalls calls;

        MarkerOperator(Flux<Object> source, ScheduledMethod method, ScheduledCalls calls) {
            super(source);
            this.method = method;
            this.calls = calls;
        }

        @Override
        public void subscribe(CoreSubscriber<? super Object> subscriber) {
            ScheduledCall call = calls.currentCall(method);
            if (call == null) {
                source.subscribe(subscriber);
                return;
            }
            call.retain();
            source.doFinally(signal -> call.release())
                    .contextWrite(context -> context.put(ScheduledCall.class, call))
                    .subscribe(subscriber);
        }
    }

    /** Wraps a publisher in a {@link MarkerOperator}. The result is of the same type and emits the same values. */
    static Object mark(Object publisher, ScheduledMethod method, ScheduledCalls calls) {
        ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(publisher.getClass());
        if (adapter == null) {
            // Advice may return a plain value for a suspending function
            return publisher;
        }
        Flux<Object> marked = new MarkerOperator(Flux.from(adapter.toPublisher(publisher)), method, calls);
        return publisher instanceof Mono ? marked.singleOrEmpty() : adapter.fromPublisher(marked);
    }

    static @Nullable ScheduledMethod findScheduledMethod(Object publisher) {
        return Scannable.from(publisher)
                .parents()
                .filter(MarkerOperator.class::isInstance)
                .map(marked -> ((MarkerOperator) marked).method)
                .findFirst()
                .orElse(null);
    }
}
