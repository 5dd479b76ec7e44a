package io.coordination.spring.internal.operation;

import io.coordination.operation.RollbackContext;
import io.coordination.spring.internal.annotation.MethodNames;
import io.coordination.spring.internal.annotation.ProxyMethod;
import io.coordination.spring.internal.annotation.Publishers;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.method.BlockingCoroutine;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The method that undoes an annotated operation.
 *
 * @param method a method of the target class or a superclass
 * @param arguments the number of operation arguments it takes, either all or none
 * @param takesCause whether the parameter after those arguments is the cause rather than the {@link RollbackContext}
 */
public record RollbackMethod(Method method, int arguments, boolean takesCause) {

    /** The bean on which a rollback is called, as both proxy and target. */
    record Receiver(Object proxy, @Nullable Object target) {

        static Receiver of(ProxyMethodInvocation operation) {
            return new Receiver(operation.getProxy(), operation.getThis());
        }
    }

    boolean hasContextParameter() {
        return Signatures.parameterCount(method) > arguments && !takesCause;
    }

    /** Calls the rollback method, and waits for the stage or the publisher that it returns. */
    void undo(
            Receiver receiver,
            @Nullable Object[] operationArguments,
            RollbackContext context,
            UnaryOperator<Object> contextDecorator)
            throws Exception {
        Object result = call(receiver, operationArguments, context);
        if (result != null && ReturnType.REACTOR_PRESENT) {
            result = Publishers.toStage(contextDecorator.apply(result));
        }
        if (result instanceof CompletionStage<?> stage) {
            try {
                stage.toCompletableFuture().get();
            } catch (ExecutionException wrapper) {
                throw wrapper.getCause() instanceof Exception cause ? cause : wrapper;
            }
        }
    }

    private @Nullable Object call(Receiver receiver, @Nullable Object[] operationArguments, RollbackContext context)
            throws Exception {
        @Nullable Object[] rollbackArguments = Arrays.copyOf(operationArguments, Signatures.parameterCount(method));
        if (rollbackArguments.length > arguments) {
            rollbackArguments[arguments] = takesCause ? context.cause() : context;
        }
        Object proxy = receiver.proxy();
        Method proxyMethod = ProxyMethod.of(proxy, method);
        Object target = proxyMethod != null ? proxy : ProxyMethod.getUltimateTarget(receiver.target());
        Method callable = proxyMethod != null ? proxyMethod : method;
        return Signatures.isCoroutine(method)
                ? BlockingCoroutine.onSubscription(target, callable, rollbackArguments, context.lease())
                : ProxyMethod.call(target, callable, rollbackArguments);
    }

    /** Finds an operation's rollback method by name. */
    public record Finder(String name, Method operation, Class<?> targetClass) {

        /** Returns the only matching method. Otherwise, adds a problem to {@code problems} and returns null. */
        @Nullable
        RollbackMethod find(List<String> problems) {
            List<Method> candidates = candidates();
            List<RollbackMethod> matching = candidates.stream()
                    .map(this::match)
                    .filter(Objects::nonNull)
                    .toList();
            String problem = problem(candidates, matching);
            if (problem != null) {
                problems.add("rollback = \"" + name + "\" " + problem);
                return null;
            }
            RollbackMethod found = matching.get(0);
            ReflectionUtils.makeAccessible(found.method());
            return found;
        }

        private @Nullable String problem(List<Method> candidates, List<RollbackMethod> matching) {
            if (candidates.isEmpty()) {
                return "was not found: " + ClassUtils.getUserClass(targetClass).getSimpleName()
                        + " has no other method of that name. Add one that takes " + supportedSignatures() + ".";
            }
            if (matching.isEmpty()) {
                return "has incompatible parameters: " + describe(candidates.stream()) + ". It may take "
                        + supportedSignatures() + ".";
            }
            if (matching.size() > 1) {
                return "is ambiguous: " + describe(matching.stream().map(RollbackMethod::method))
                        + " all match. Give the intended method a unique name.";
            }
            Method method = matching.get(0).method();
            if (Modifier.isStatic(method.getModifiers())) {
                return "is static. Make it an instance method.";
            }
            String returnTypeProblem = ReturnType.findProblem(method);
            return returnTypeProblem == null
                    ? null
                    : "has an unsupported return type: " + returnTypeProblem + ", or nothing.";
        }

        /** Returns all methods with this name, including inherited ones, except the operation itself. */
        public List<Method> candidates() {
            return Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(ClassUtils.getUserClass(targetClass)))
                    .filter(method -> Signatures.hasName(method, name))
                    .filter(method -> !method.isBridge() && !method.isSynthetic())
                    .filter(method -> !method.equals(operation))
                    .toList();
        }

        private List<Class<?>> resolveParameterTypes(Method method) {
            List<Class<?>> types = new ArrayList<>();
            for (int i = 0; i < Signatures.parameterCount(method); i++) {
                types.add(ResolvableType.forMethodParameter(method, i, targetClass)
                        .resolve(method.getParameterTypes()[i]));
            }
            return types;
        }

        /** Returns null if the method's parameters do not match. */
        private @Nullable RollbackMethod match(Method method) {
            List<Class<?>> types = resolveParameterTypes(method);
            int count = Signatures.parameterCount(operation);
            if (types.size() >= count && acceptsOperationArguments(types)) {
                List<Class<?>> rest = types.subList(count, types.size());
                boolean takesCause = rest.equals(List.of(Throwable.class));
                if (takesCause || isEmptyOrContext(rest)) {
                    return new RollbackMethod(method, count, takesCause);
                }
            }
            return isEmptyOrContext(types) ? new RollbackMethod(method, 0, false) : null;
        }

        private static boolean isEmptyOrContext(List<Class<?>> types) {
            return types.isEmpty() || types.equals(List.of(RollbackContext.class));
        }

        private boolean acceptsOperationArguments(List<Class<?>> types) {
            List<Class<?>> arguments = resolveParameterTypes(operation);
            return IntStream.range(0, arguments.size())
                    .allMatch(i -> ClassUtils.isAssignable(types.get(i), arguments.get(i)));
        }

        private String supportedSignatures() {
            List<Class<?>> arguments = resolveParameterTypes(operation);
            String context = RollbackContext.class.getSimpleName();
            if (arguments.isEmpty()) {
                return "nothing, (" + context + ") or (Throwable)";
            }
            String typeNames = arguments.stream().map(Class::getSimpleName).collect(Collectors.joining(", "));
            return "(" + typeNames + "), (" + typeNames + ", " + context + "), (" + typeNames + ", Throwable), ("
                    + context + ") or nothing";
        }

        private String describe(Stream<Method> methods) {
            return methods.map(MethodNames::describe).sorted().collect(Collectors.joining(", "));
        }
    }
}
