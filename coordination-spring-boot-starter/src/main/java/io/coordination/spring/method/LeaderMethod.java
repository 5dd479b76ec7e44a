package io.coordination.spring.method;

import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.LeaderOnly.Elsewhere;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.NotLeaderException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A method with {@code @LeaderOnly}.
 *
 * @param group whose leader runs it
 * @param elsewhere what happens on other instances
 * @param coordinator looked up at the first call
 */
record LeaderMethod(String group, Elsewhere elsewhere, ReturnType result, Supplier<InstanceCoordinator> coordinator) {

    /** Runs {@code inner} on the leader only. */
    @SuppressWarnings("NullAway") // on JDK 17 NullAway does not see that the type argument is nullable
    MethodCall around(MethodCall inner) {
        return invocation -> {
            AtomicBoolean hasBegun = new AtomicBoolean();
            try {
                return coordinator.get().<@Nullable Object, Exception>callAsLeader(group, leadership -> {
                    hasBegun.set(true);
                    return inner.call(invocation);
                });
            } catch (NotLeaderException notHere) {
                if (hasBegun.get() || elsewhere == Elsewhere.FAIL) {
                    throw notHere;
                }
                return result.skipped();
            }
        };
    }

    /** Reads {@code @LeaderOnly}. */
    record Reader(AnnotationTexts texts, Supplier<InstanceCoordinator> coordinator) {

        /** Null if something is wrong, which is added to {@code problems}. */
        @Nullable
        LeaderMethod read(LeaderOnly annotation, Method method, Class<?> targetClass, List<String> problems) {
            int before = problems.size();
            String group = texts.resolve("group", annotation.group(), problems);
            ReturnType result = ReturnType.of(method, targetClass);
            switch (result) {
                case STAGE, STAGE_OF_NOTHING, STAGE_OF_OPTIONAL, MONO, FLUX ->
                    problems.add("it returns " + method.getReturnType().getSimpleName()
                            + ", and goes on after it has returned, so the end of the leadership could not stop it. Do the work before it returns, or call"
                            + " InstanceCoordinator.callAsLeader where it is done.");
                case VALUE -> {
                    if (annotation.elsewhere() == Elsewhere.SKIP) {
                        problems.add("a skipped call has no value for its return type, which is "
                                + method.getReturnType().getSimpleName()
                                + ". Return void or Optional, or set elsewhere to FAIL on the method.");
                    }
                }
                case NOTHING, OPTIONAL -> {}
            }
            if (problems.size() == before) {
                try {
                    coordinator.get().status(group);
                } catch (IllegalArgumentException unknown) {
                    problems.add(String.valueOf(unknown.getMessage()));
                }
            }
            return problems.size() > before
                    ? null
                    : new LeaderMethod(group, annotation.elsewhere(), result, coordinator);
        }
    }
}
