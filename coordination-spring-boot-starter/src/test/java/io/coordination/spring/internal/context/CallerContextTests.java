package io.coordination.spring.internal.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ContextPropagator;
import io.coordination.annotation.AtomicOperation;
import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperations;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationExecutorBuilder;
import io.coordination.operation.OperationHandle;
import io.coordination.operation.WhenDuplicate;
import io.coordination.spring.internal.message.Deployments;
import io.coordination.spring.internal.message.Deployments.Instance;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that operations and transitions keep the tenant of their caller, and do not get another tenant's result. */
@Timeout(120)
@Tag("integration")
class CallerContextTests {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final ThreadLocal<String> REQUEST = ThreadLocal.withInitial(() -> "none");
    private static final Deployments deployments = new Deployments();

    private static Instance instance;

    private final AtomicOperationExecutor operations = instance.bean(AtomicOperationExecutor.class);
    private final Receipts receipts = instance.bean(Receipts.class);
    private final List<Object> calls = deployments.calls;

    /** Throws on a thread without a tenant, and for a tenant that has been deleted. */
    static class StrictTenantPropagator implements ContextPropagator {

        @Override
        public Map<String, String> save() {
            return Map.of("tenant", Objects.requireNonNull(TENANT.get(), "no tenant"));
        }

        @Override
        public Scope restore(Map<String, String> headers) {
            if ("deleted".equals(headers.get("tenant"))) {
                throw new IllegalStateException("unknown tenant");
            }
            TENANT.set(headers.get("tenant"));
            return TENANT::remove;
        }
    }

    static class RequestPropagator implements ContextPropagator {

        @Override
        public Map<String, String> save() {
            return Map.of("request", REQUEST.get());
        }

        @Override
        public Scope restore(Map<String, String> headers) {
            REQUEST.set(headers.get("request"));
            return REQUEST::remove;
        }
    }

    static class Receipts {

        @AtomicOperation(name = "print", id = "#order", durable = true)
        public String print(String order) {
            return TENANT.get() + " " + REQUEST.get();
        }

        @AtomicOperation(name = "mail", id = "#order", durable = true)
        public CompletableFuture<String> mail(String order) {
            return CompletableFuture.completedFuture(TENANT.get() + " " + REQUEST.get());
        }
    }

    @BeforeAll
    static void start() {
        Instance withoutPropagator = deployments.start(List.of(Receipts.class));
        withoutPropagator.bean(Receipts.class).print("old");
        withoutPropagator.stop();
        instance = deployments.start(
                List.of(Receipts.class, RequestPropagator.class, StrictTenantPropagator.class),
                "coordination.operations.concurrency=1");
    }

    @AfterAll
    static void stop() {
        deployments.close();
    }

    @BeforeEach
    void setContext() {
        calls.clear();
        TENANT.set("north");
        REQUEST.set("first");
    }

    @AfterEach
    void removeContext() {
        TENANT.remove();
        REQUEST.remove();
    }

    @Test
    void onlyTheSameTenantGetsAStoredResult() {
        assertThat(receipts.print("17")).isEqualTo("north first");
        assertThat(receipts.mail("17").join()).isEqualTo("north first");

        REQUEST.set("second");
        assertThat(receipts.print("17")).isEqualTo("north first");
        TENANT.set("south");
        assertThatThrownBy(() -> receipts.print("17")).hasMessageContaining("include the tenant in the id");
        assertThatThrownBy(() -> receipts.mail("17").join()).hasMessageContaining("another tenant");
    }

    @Test
    void resultOfAVersionWithoutAPropagatorIsStillReturned() {
        assertThat(receipts.print("old")).isEqualTo("null none");
    }

    @Test
    void onlyTheSameTenantJoinsARunningOperation() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        Operation<String> quote = Operation.of("quote", context -> answer.get())
                .withId("quote")
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN));
        OperationHandle<String> first = operations.submit(quote);
        try {
            assertThat(operations.submit(quote)).isSameAs(first);
            TENANT.set("south");
            assertThatThrownBy(() -> operations.submit(quote)).hasMessageContaining("another tenant");
        } finally {
            answer.complete("done");
        }
    }

    @Test
    void operationOfAnotherTenantIsNotReplaced() throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        operations.submit(Operation.of("block", context -> answer.get()));
        Operation<String> refresh = Operation.of("refresh", context -> TENANT.get())
                .withId("refresh")
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.REPLACE));
        OperationHandle<String> queued = operations.submit(refresh);
        try {
            TENANT.set("south");
            assertThatThrownBy(() -> operations.submit(refresh)).hasMessageContaining("another tenant");
        } finally {
            answer.complete("done");
        }

        assertThat(queued.await()).isEqualTo("north");
    }

    @Test
    void durableCallOfAnotherTenantIsNotJoinedInTheApplicationsOwnExecutor() {
        DurableOperation<String, String> quote = instance.bean(DurableOperations.class)
                .define("quote", String.class, String.class)
                .register();
        CompletableFuture<String> answer = new CompletableFuture<>();
        Supplier<Operation<String>> call = () -> quote.of("tea", context -> answer.get())
                .withId("tea")
                .withOptions(options -> options.withWhenDuplicate(WhenDuplicate.JOIN));
        try (AtomicOperationExecutor own = new OperationExecutorBuilder().build()) {
            own.submit(call.get());
            TENANT.set("south");
            assertThatThrownBy(() -> own.submit(call.get())).hasMessageContaining("another tenant");
            answer.complete("done");
        }
    }

    @Test
    void submittedBodyAndItsRollbackHaveTheTenant() {
        Operation<String> failing = Operation.<String>of("pack", context -> {
                    calls.add("packed for " + TENANT.get());
                    throw new IllegalStateException("offline");
                })
                .withRollback(context -> calls.add("unpacked for " + TENANT.get()));

        operations.submit(failing).settled().toCompletableFuture().join();

        assertThat(calls).containsExactly("packed for north", "unpacked for north");
    }

    @Test
    void bodyKeepsItsTenantAfterItsThreadHasRunTheOperationOfAnother() throws Exception {
        Thread thread = Thread.currentThread();

        operations.execute(Operation.of("outer", outer -> {
            TENANT.set("south");
            OperationHandle<List<Object>> inner =
                    operations.submit(Operation.of("inner", context -> List.of(TENANT.get(), Thread.currentThread())));
            TENANT.set("north");
            calls.addAll(inner.await());
            return calls.add(TENANT.get());
        }));

        assertThat(calls).containsExactly("south", thread, "north");
    }

    @Test
    void asynchronousTransitionHasTheTenant() {
        newDoor().fireAsync("close").join().orThrow();

        assertThat(calls).containsExactly("north");
    }

    @Test
    void workDoesNotRunIfItsContextCannotBeSavedOrRestored() {
        Operation<Boolean> operation = Operation.of("pack", context -> calls.add("packed"));

        TENANT.set("deleted");
        assertThatThrownBy(() -> operations.submit(operation).await()).hasStackTraceContaining("unknown tenant");
        assertThatThrownBy(() -> newDoor().fireAsync("close").join()).hasMessageContaining("unknown tenant");
        TENANT.remove();
        assertThatThrownBy(() -> operations.submit(operation)).hasMessage("no tenant");
        assertThatThrownBy(() -> receipts.print("18")).hasMessageContaining("no tenant");
        assertThatThrownBy(() -> newDoor().fireAsync("close").join()).hasMessageContaining("no tenant");

        assertThat(calls).isEmpty();
    }

    private AtomicStateManager<String, String> newDoor() {
        return instance.bean(StateManagers.class)
                .start(StateDefinition.<String, String>named("door")
                        .initial("open")
                        .transition(
                                "open",
                                "closed",
                                close -> close.on("close").then("record", context -> calls.add(TENANT.get())))
                        .build());
    }
}
