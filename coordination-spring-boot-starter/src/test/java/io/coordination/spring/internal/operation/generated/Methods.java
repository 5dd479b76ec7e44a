package io.coordination.spring.internal.operation.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.FileSystemUtils;
import reactor.core.publisher.Mono;

/** The bean that programs call. Its generated subclass has a method for each {@link Declaration}. */
public class Methods {

    static final String LOCK = "generated";

    /** The code behind the calls, by their ids, because a durable operation stores its arguments. */
    private static final Map<Long, Code> CODE = new ConcurrentHashMap<>();

    static final Class<? extends Methods> TYPE = generate();

    private volatile LongConsumer otherRollback = _ -> {
        throw new IllegalStateException("The rollback is late.");
    };

    /** The argument of each method. */
    public record Request(long id, String key, List<String> locks, List<String> dependencies) {}

    record Code(Callable<?> body, LongConsumer rollback) {}

    static Object call(Methods bean, Declaration declaration, Request request, Code code) throws Exception {
        CODE.put(request.id(), code);
        try {
            return TYPE.getMethod(declaration.toString(), Request.class).invoke(bean, request);
        } catch (InvocationTargetException wrapper) {
            throw wrapper.getCause() instanceof Exception failure ? failure : wrapper;
        }
    }

    static void forgetCalls() {
        CODE.clear();
    }

    static String operationId(Declaration declaration, long requestId) {
        return declaration + ":" + requestId;
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the body knows the type of its method
    static <T> T runBody(Request request) throws Exception {
        return (T) Objects.requireNonNull(CODE.get(request.id())).body().call();
    }

    public void undoCallsOfOtherProcesses(LongConsumer rollback) {
        otherRollback = rollback;
    }

    @Transactional
    public void undo(Request request) {
        Code code = CODE.get(request.id());
        (code == null ? otherRollback : code.rollback()).accept(request.id());
    }

    @WithLock(name = LOCK, key = "#p0")
    public Mono<?> mono(String key, Runnable work) {
        return Mono.fromRunnable(work);
    }

    private static Class<? extends Methods> generate() {
        String source = Declaration.all()
                .map(Methods::declare)
                .collect(Collectors.joining("\n", """
                        package %s;
                        import io.coordination.annotation.*;
                        import java.util.concurrent.CompletableFuture;
                        import org.springframework.transaction.annotation.*;
                        public class AllMethods extends Methods {
                        """.formatted(Methods.class.getPackageName()), "}"));
        try {
            Path directory = Files.createTempDirectory("programs");
            Path file = Files.writeString(directory.resolve("AllMethods.java"), source);
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-nowarn", file.toString()))
                    .isZero();
            byte[] compiled = Files.readAllBytes(directory.resolve("AllMethods.class"));
            FileSystemUtils.deleteRecursively(directory);
            return MethodHandles.lookup().defineClass(compiled).asSubclass(Methods.class);
        } catch (IOException | IllegalAccessException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static String declare(Declaration declaration) {
        String operation = """
                @AtomicOperation(name = "%s", id = "#p0.id", dependsOn = "#p0.dependencies", rollback = "%s",
                        key = "%s", durable = %s, retries = %d, retryBackoff = "0")
                """.formatted(
                        declaration,
                        declaration.has(Feature.NO_ROLLBACK) ? "" : "undo",
                        declaration.has(Feature.KEY) ? "#p0.key" : "",
                        declaration.has(Feature.DURABLE),
                        declaration.has(Feature.RETRY) ? 1 : 0);
        String transaction = switch (declaration.transaction()) {
            case NONE -> "";
            case READ_ONLY -> "@Transactional(readOnly = true)";
            default -> "@Transactional(propagation = Propagation." + declaration.transaction() + ")";
        };
        return (declaration.has(Feature.OPERATION) ? operation : "")
                + (declaration.has(Feature.LOCK) ? "@WithLock(name = LOCK, key = \"#p0.locks\")" : "")
                + transaction
                + " public %s %s(Request request) throws Exception { return runBody(request); }"
                        .formatted(
                                declaration.has(Feature.FUTURE) ? "CompletableFuture<String>" : "String", declaration);
    }
}
