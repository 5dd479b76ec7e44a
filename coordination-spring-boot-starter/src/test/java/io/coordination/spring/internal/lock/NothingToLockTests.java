package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import io.coordination.spring.internal.lifecycle.Applications;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NothingToLockTests {

    @AutoClose
    private final Applications applications = new Applications();

    private final ApplicationContext app = applications.start("H2", List.of(Posts.class));
    private final Posts posts = app.getBean(Posts.class);

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock(name = "tag", key = "#p0")
    @interface TagLocks {}

    static class Posts {
        @TagLocks
        @Transactional
        public String save(Object tags, Supplier<String> work) {
            return work.get();
        }

        @TagLocks
        public CompletableFuture<String> stage(Object tags) {
            return CompletableFuture.completedFuture("saved");
        }

        @TagLocks
        public Flux<String> flux(Object tags) {
            return Flux.just("saved");
        }

        @TagLocks
        @AtomicOperation
        public Mono<String> monoOperation(Object tags) {
            return Mono.just("saved");
        }

        @TagLocks
        @AtomicOperation(name = "post", durable = true)
        public String durable(List<String> tags) {
            return "saved";
        }
    }

    @Test
    void methodRunsIfItsKeyHasNoElements() {
        for (Object tags : List.of(List.of(), new long[0], Optional.of(Set.of()))) {
            assertThat(posts.save(tags, () -> "saved")).isEqualTo("saved");
            assertThat(posts.stage(tags).join()).isEqualTo("saved");
            assertThat(posts.flux(tags).blockLast()).isEqualTo("saved");
            assertThat(posts.monoOperation(tags).block()).isEqualTo("saved");
        }
        assertThat(posts.durable(List.of())).isEqualTo("saved");
    }

    @Test
    void lockFromCodeInTheMethodIsNotHeldUntilTheCommit() {
        DistributedLockManager locks = app.getBean(DistributedLockManager.class);
        Resource index = Resource.named("index");
        app.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            posts.save(List.of(), () -> assertDoesNotThrow(() -> locks.call(index, lease -> "saved")));
            assertThat(locks.status(index)).isEmpty();
        });
    }
}
