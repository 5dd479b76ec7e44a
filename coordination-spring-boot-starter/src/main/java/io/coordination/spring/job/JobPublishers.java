package io.coordination.spring.job;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;

/** Marks the Mono or Flux of a scheduled method. Spring calls such a method once, and its task has only the publisher. Loaded only if Reactor is present. */
public final class JobPublishers {

    private JobPublishers() {}

    /** Passes everything through. It is found among the parents of the operators that other advice and Spring add. */
    private static final class Marked extends FluxOperator<Object, Object> {

        private final ScheduledMethod method;

        Marked(Flux<Object> source, ScheduledMethod method) {
            super(source);
            this.method = method;
        }

        @Override
        public void subscribe(CoreSubscriber<? super Object> subscriber) {
            source.subscribe(subscriber);
        }
    }

    /** Returns a publisher of the same values, by which the task of the method is recognized. */
    public static Flux<Object> mark(Flux<Object> values, Object target, Method method) {
        return new Marked(values, ScheduledMethod.of(target, method));
    }

    static @Nullable ScheduledMethod methodOf(Object publisher) {
        return Scannable.from(publisher)
                .parents()
                .filter(Marked.class::isInstance)
                .map(marked -> ((Marked) marked).method)
                .findFirst()
                .orElse(null);
    }
}
