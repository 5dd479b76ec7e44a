package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationContext;
import io.coordination.operation.OperationTimeoutException;
import io.coordination.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class ReactiveOperationTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Sinks.One<String> work = Sinks.one();
    private final Sinks.Many<String> values = Sinks.many().unicast().onBackpressureBuffer();

    @Test
    void eachSubscriptionIsASeparateOperation() {
        run((feed, executor) -> {
            List<String> ids = new CopyOnWriteArrayList<>();
            Mono<String> mono =
                    feed.mono("a", () -> recordOperationId(executor, ids).thenReturn("value"));
            assertThat(executor.operations()).isEmpty();
            assertThat(ids).isEmpty();
            assertThat(mono.block(TIMEOUT)).isEqualTo("value");
            assertThat(mono.block(TIMEOUT)).isEqualTo("value");
            assertThat(ids).hasSize(2).doesNotHaveDuplicates();
            assertThat(feed.mono("a", Mono::empty).blockOptional(TIMEOUT)).isEmpty();
        });
    }

    @Test
    void executionSlotIsHeldUntilPublisherTerminates() {
        run((feed, executor) -> {
            List<String> emittedValues = new CopyOnWriteArrayList<>();
            List<String> received = new CopyOnWriteArrayList<>();
            feed.mono("a", () -> work.asMono().doOnNext(emittedValues::add)).subscribe(received::add);
            feed.flux("b", () -> Flux.just("x", "y").doOnNext(emittedValues::add))
                    .subscribe(received::add);
            await().until(() -> executor.counts().running() == 1);
            assertThat(executor.operations()).hasSize(2);
            assertThat(received).isEmpty();
            work.tryEmitValue("first");
            // The two subscribers are notified on different threads; only the operations themselves run in order
            await().untilAsserted(() -> assertThat(received).containsExactlyInAnyOrder("first", "x", "y"));
            assertThat(emittedValues).containsExactly("first", "x", "y");
            await().until(() -> executor.operations().isEmpty());
        });
    }

    @Test
    void fluxStreamsValuesWithBackpressure() {
        run((feed, executor) -> {
            AtomicInteger emitted = new AtomicInteger();
            Flux<String> flux = feed.flux(
                    "a", () -> Flux.range(1, 1000).doOnNext(emitted::set).map(String::valueOf));
            List<String> received = new CopyOnWriteArrayList<>();
            var subscriber = new reactor.core.publisher.BaseSubscriber<String>() {
                @Override
                protected void hookOnSubscribe(org.reactivestreams.Subscription subscription) {
                    request(2);
                }

                @Override
                protected void hookOnNext(String value) {
                    received.add(value);
                }
            };
            flux.subscribe(subscriber);
            await().untilAsserted(() -> assertThat(received).containsExactly("1", "2"));
            assertThat(emitted).hasValue(2);
            assertThat(executor.counts().running()).isEqualTo(1);
            subscriber.cancel();
            await().until(() -> executor.operations().isEmpty());
            assertThat(feed.events()).containsExactly("undone a CANCELLED");
        });
    }

    @Test
    void errorIsSignaledAfterRollback() {
        run((feed, executor) -> {
            assertThatThrownBy(() -> feed.mono("a", () -> Mono.error(new IOException("mono failed")))
                            .doOnError(failure -> feed.events().add("notified"))
                            .block(TIMEOUT))
                    .hasRootCauseMessage("mono failed");
            assertThatThrownBy(() -> feed.flux(
                                    "b",
                                    () -> Flux.concat(Flux.just("value"), Flux.error(new IOException("flux failed"))))
                            .doOnNext(feed.events()::add)
                            .doOnError(failure -> feed.events().add("notified"))
                            .blockLast(TIMEOUT))
                    .hasRootCauseMessage("flux failed");
            assertThatThrownBy(() -> feed.mono("c", () -> {
                                throw new IllegalStateException("thrown");
                            })
                            .block(TIMEOUT))
                    .hasMessage("thrown");
            assertThat(feed.events())
                    .containsExactly(
                            "undone a FAILED", "notified", "value", "undone b FAILED", "notified", "undone c FAILED");
        });
    }

    @Test
    void timeoutCancelsTheWork() {
        // Advance the clock only after the work has started
        OperationContexts.with(VirtualTime.class, Feed.class).run(app -> {
            Feed feed = app.getBean(Feed.class);
            AtomicOperationExecutor executor = app.getBean(AtomicOperationExecutor.class);
            VirtualTime time = app.getBean(VirtualTime.class);
            Mono<String> mono = work.asMono()
                    .doOnRequest(demand -> time.advance(Duration.ofMillis(50)))
                    .doOnCancel(() -> feed.events().add("mono cancelled"));
            Flux<String> flux = values.asFlux()
                    .doOnRequest(demand -> time.advance(Duration.ofMillis(50)))
                    .doOnCancel(() -> feed.events().add("flux cancelled"));

            assertThatThrownBy(() -> feed.monoWithShortTimeout(() -> mono).block(TIMEOUT))
                    .isInstanceOf(OperationTimeoutException.class);
            assertThatThrownBy(() -> feed.fluxWithShortTimeout(() -> flux).blockLast(TIMEOUT))
                    .isInstanceOf(OperationTimeoutException.class);
            await().until(() -> executor.operations().isEmpty());
            assertThat(feed.events()).containsExactly("mono cancelled", "undone", "flux cancelled", "undone");
        });
    }

    /**
     * Documents a limitation: Reactor does not signal when a canceled blocking call ends, so the rollback cannot wait
     * for it.
     */
    @Test
    void uninterruptibleCallIsRolledBackWhileStillRunning() {
        run((feed, executor) -> {
            CountDownLatch release = new CountDownLatch(1);
            CountDownLatch started = new CountDownLatch(1);
            Disposable mono = feed.mono(
                            "a",
                            () -> Mono.fromCallable(() -> {
                                        started.countDown();
                                        awaitUninterruptibly(release);
                                        feed.events().add("call returned");
                                        return "late";
                                    })
                                    .subscribeOn(Schedulers.boundedElastic()))
                    .subscribe();
            started.await();
            mono.dispose();
            await().until(() -> executor.operations().isEmpty());
            assertThat(feed.events()).containsExactly("undone a CANCELLED");
            release.countDown();
            await().until(() -> feed.events().size() == 2);
        });
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        boolean isOpen = false;
        while (!isOpen) {
            try {
                latch.await();
                isOpen = true;
            } catch (InterruptedException ignored) {
                // Ignore the interrupt, as some drivers do
            }
        }
    }

    @Test
    void cancelingSubscriptionCancelsOperationAndWork(CapturedOutput output) {
        run((feed, executor) -> {
            Disposable mono = feed.mono(
                            "a",
                            () -> work.asMono().doOnCancel(() -> feed.events().add("work cancelled")))
                    .subscribe();
            await().until(() -> work.currentSubscriberCount() == 1);
            mono.dispose();
            await().until(() -> executor.operations().isEmpty());
            Disposable flux = feed.flux(
                            "b",
                            () -> values.asFlux().doOnCancel(() -> feed.events().add("work cancelled")))
                    .subscribe();
            await().until(() -> values.currentSubscriberCount() == 1);
            flux.dispose();
            await().until(() -> executor.operations().isEmpty());
            assertThat(feed.events())
                    .containsExactly("work cancelled", "undone a CANCELLED", "work cancelled", "undone b CANCELLED");
        });
    }

    @Test
    void subscriptionCanceledWhileQueuedNeverRuns(CapturedOutput output) {
        run((feed, executor) -> {
            Disposable first = feed.mono("a", work::asMono).subscribe();
            await().until(() -> executor.counts().running() == 1);
            Mono<String> recordingMono = Mono.just("ran").doOnNext(feed.events()::add);
            Disposable mono = feed.mono("b", () -> recordingMono).subscribe();
            Disposable flux = feed.flux("c", recordingMono::flux).subscribe();
            assertThat(executor.operations()).hasSize(3);
            mono.dispose();
            flux.dispose();
            await().until(() -> executor.operations().size() == 1);
            work.tryEmitValue("done");
            await().until(() -> executor.operations().isEmpty());
            assertThat(feed.events()).isEmpty();
            assertThat(output).doesNotContain("onErrorDropped");
            await().until(first::isDisposed);
        });
    }

    @Test
    void nestedPublisherIsRolledBackWithOuterOperation() {
        run((feed, executor) -> {
            assertThatThrownBy(() -> feed.mono(
                                    "outer",
                                    () -> feed.proxy()
                                            .mono(
                                                    "inner",
                                                    () -> Mono.just("value").delayElement(Duration.ofMillis(1)))
                                            .thenMany(feed.proxy().flux("values", () -> Flux.just("x")))
                                            .then(Mono.error(new IOException("outer failed"))))
                            .block(TIMEOUT))
                    .hasRootCauseMessage("outer failed");
            assertThat(feed.events())
                    .containsExactly("undone outer FAILED", "undone values OUTER_FAILED", "undone inner OUTER_FAILED");
        });
    }

    @Test
    void nestedPublisherSharesSlotOfBlockingOperation() {
        run((feed, executor) -> assertThat(feed.runBlocking(() ->
                        feed.proxy().mono("inner", () -> Mono.just("value")).block(TIMEOUT)))
                .isEqualTo("value"));
    }

    @Test
    void publisherGetsOwnSlotAfterOuterOperationEnds() {
        run((feed, executor) -> {
            AtomicReference<OperationContext> outerContext = new AtomicReference<>();
            feed.mono("outer", () -> {
                        outerContext.set(executor.current().orElseThrow());
                        return Mono.just("done");
                    })
                    .block(TIMEOUT);
            assertThat(feed.mono("late", () -> Mono.just("own slot"))
                            .contextWrite(context -> context.put(OperationContext.class, outerContext.get()))
                            .block(TIMEOUT))
                    .isEqualTo("own slot");
        });
    }

    @Test
    void nestedPublisherWithKeyDoesNotBlockSubscriber() {
        run((feed, executor) -> {
            // These are subscribed to in order, so the key holder can finish only if the waiter does not block the
            // subscriber
            Mono<String> holder = feed.keyed("k", work::asMono);
            Mono<String> waiter = feed.keyed("k", () -> Mono.just("keyed"));
            Mono<Sinks.EmitResult> releaseHolder = Mono.fromCallable(() -> work.tryEmitValue("first"));
            Mono<String> combined =
                    Mono.zip(holder, waiter, releaseHolder).map(tuple -> tuple.getT1() + " " + tuple.getT2());
            assertThat(feed.mono("outer", () -> combined).block(TIMEOUT)).isEqualTo("first keyed");
        });
    }

    @Test
    void nestedPublishersWithSameKeyDoNotOverlap() {
        run((feed, executor) -> {
            Supplier<Mono<String>> nestedWork = () -> Mono.just("part")
                    .doOnNext(value -> feed.events().add("begins"))
                    .delayElement(Duration.ofMillis(20))
                    .doOnNext(value -> feed.events().add("ends"));
            feed.mono(
                            "outer",
                            () -> Mono.zip(
                                            feed.proxy().keyed("k", nestedWork),
                                            feed.proxy().keyed("k", nestedWork))
                                    .map(Object::toString))
                    .block(TIMEOUT);
            assertThat(feed.events()).containsExactly("begins", "ends", "begins", "ends");
        });
    }

    @Test
    void sagaEntersTheLockThatItKeeps() {
        run((feed, executor) -> {
            Mono<String> steps = feed.lockedStep().then(feed.lockedStep()).then(feed.locked());

            assertThat(feed.mono("saga", () -> steps).block(TIMEOUT)).isEqualTo("locked");
            assertThat(feed.events()).isEmpty();
        });
    }

    @Test
    void failedMonoIsRetried() {
        run((feed, executor) -> {
            AtomicInteger attempts = new AtomicInteger();
            assertThat(feed.monoWithRetries(() -> Mono.fromCallable(() -> {
                                if (attempts.incrementAndGet() < 3) {
                                    throw new IOException("again");
                                }
                                return "third";
                            }))
                            .block(TIMEOUT))
                    .isEqualTo("third");
        });
    }

    @Test
    void subscriberContextReachesMethodAndRollback() {
        run((feed, executor) -> {
            assertThatThrownBy(() -> feed.failWithUserFromContext()
                            .contextWrite(context -> context.put("user", "ann"))
                            .block(TIMEOUT))
                    .hasRootCauseMessage("failed for ann");
            assertThat(feed.events()).containsExactly("undone for ann");
        });
    }

    @Test
    void rejectionReachesSubscriber() {
        run((feed, executor) -> {
            executor.shutDown().join();
            assertThatThrownBy(() -> feed.mono("a", () -> Mono.just("ran")).block(TIMEOUT))
                    .isInstanceOf(io.coordination.operation.OperationRejectedException.class);
            assertThatThrownBy(() -> feed.flux("a", () -> Flux.just("ran")).blockLast(TIMEOUT))
                    .isInstanceOf(io.coordination.operation.OperationRejectedException.class);
        });
    }

    private static Mono<Void> recordOperationId(AtomicOperationExecutor executor, List<String> ids) {
        String currentId = executor.current().orElseThrow().id();
        return Mono.deferContextual(context -> {
            OperationContext operation = context.get(OperationContext.class);
            assertThat(operation.id()).isEqualTo(currentId);
            ids.add(operation.id());
            return Mono.empty();
        });
    }

    private interface Scenario {
        void run(Feed feed, AtomicOperationExecutor executor) throws Exception;
    }

    private static void run(Scenario scenario) {
        OperationContexts.with(Feed.class)
                .withPropertyValues(OperationContexts.ONE_SLOT)
                .run(app -> scenario.run(app.getBean(Feed.class), app.getBean(AtomicOperationExecutor.class)));
    }

    static class Feed {

        private final List<String> events = new CopyOnWriteArrayList<>();
        private final ObjectProvider<Feed> self;

        Feed(ObjectProvider<Feed> self) {
            this.self = self;
        }

        List<String> events() {
            return events;
        }

        Feed proxy() {
            return self.getObject();
        }

        @AtomicOperation(rollback = "undo")
        Mono<String> mono(String name, Supplier<Mono<String>> body) {
            return body.get();
        }

        @AtomicOperation(rollback = "undo")
        Flux<String> flux(String name, Supplier<Flux<String>> body) {
            return body.get();
        }

        void undo(String name, Object body, io.coordination.operation.RollbackContext context) {
            events.add("undone " + name + " " + context.reason());
        }

        @AtomicOperation(timeout = "50ms", rollback = "undoWithoutArguments")
        Mono<String> monoWithShortTimeout(Supplier<Mono<String>> body) {
            return body.get();
        }

        @AtomicOperation(timeout = "50ms", rollback = "undoWithoutArguments")
        Flux<String> fluxWithShortTimeout(Supplier<Flux<String>> body) {
            return body.get();
        }

        private void undoWithoutArguments() {
            events.add("undone");
        }

        @AtomicOperation(rollback = "undoWithoutArguments")
        @WithLock(name = "feed", waitAtMost = "0")
        Mono<String> lockedStep() {
            return Mono.just("step");
        }

        @WithLock(name = "feed", waitAtMost = "0")
        Mono<String> locked() {
            return Mono.just("locked");
        }

        @AtomicOperation
        String runBlocking(Supplier<String> body) {
            return body.get();
        }

        @AtomicOperation(key = "#key")
        Mono<String> keyed(String key, Supplier<Mono<String>> body) {
            return body.get();
        }

        @AtomicOperation(retries = 2, retryBackoff = "1ms")
        Mono<String> monoWithRetries(Supplier<Mono<String>> body) {
            return body.get();
        }

        @AtomicOperation(rollback = "undoContextual")
        Mono<String> failWithUserFromContext() {
            return Mono.deferContextual(context -> Mono.error(new IOException("failed for " + context.get("user"))));
        }

        Mono<Void> undoContextual() {
            return Mono.deferContextual(context -> {
                events.add("undone for " + context.get("user"));
                return Mono.empty();
            });
        }
    }
}
