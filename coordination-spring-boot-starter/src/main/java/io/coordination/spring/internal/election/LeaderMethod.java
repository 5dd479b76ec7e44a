package io.coordination.spring.internal.election;

import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.LeaderOnly.Elsewhere;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeaderBody;
import io.coordination.election.Leadership;
import io.coordination.election.NotLeaderException;
import io.coordination.election.internal.LeaderCalls;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseFrame;
import io.coordination.lock.internal.FenceableLease;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.annotation.Signatures;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;

/**
 * A method annotated with {@code @LeaderOnly}.
 *
 * @param fenced null if the configuration decides
 * @param coordinator the coordinator, looked up on the first call
 * @param use returns what fencing must know about the current call, or null
 */
public record LeaderMethod(
        String group,
        Elsewhere elsewhere,
        @Nullable Boolean fenced,
        ReturnType returnType,
        Supplier<InstanceCoordinator> coordinator,
        Supplier<@Nullable Object> use) {

    private static final String FAILURE_ATTRIBUTE = LeaderMethod.class.getName();

    /** Notes the failure for outer advice that retries the call. A Flow is left out, as all its ticks share one invocation. */
    public void onAttemptFailed(MethodInvocation invocation, Throwable failure) {
        if (!returnType.isPublisher() && invocation instanceof ProxyMethodInvocation proxy) {
            proxy.setUserAttribute(FAILURE_ATTRIBUTE, failure);
        }
    }

    /** Returns the result of a skipped call. A retry is never skipped, because its caller would take that for a success. */
    public @Nullable Object skipOrThrow(NotLeaderException notLeader, MethodInvocation invocation) {
        if (invocation instanceof ProxyMethodInvocation proxy
                && proxy.getUserAttribute(FAILURE_ATTRIBUTE) instanceof Throwable earlier) {
            notLeader.addSuppressed(earlier);
            throw notLeader;
        }
        if (elsewhere == Elsewhere.FAIL) {
            throw notLeader;
        }
        return returnType.skippedResult();
    }

    /** Returns the lease under which the method runs. */
    public Lease leaseOf(Leadership leadership) {
        Object currentUse = use.get();
        return (fenced != null || currentUse != null) && leadership.lease() instanceof FenceableLease lease
                ? lease.view(fenced, currentUse)
                : leadership.lease();
    }

    /** Returns a call that runs {@code inner} only on the leader. */
    @SuppressWarnings("NullAway") // it does not see that the type argument is nullable
    public MethodCall wrap(MethodCall inner) {
        return invocation -> {
            AtomicBoolean started = new AtomicBoolean();
            LeaderBody<@Nullable Object, Exception> body = leadership -> {
                started.set(true);
                return inner.call(invocation);
            };
            try {
                return coordinator.get() instanceof LeaderCalls own
                        ? own.callAsLeader(group, this::leaseOf, body)
                        : coordinator
                                .get()
                                .<@Nullable Object, Exception>callAsLeader(
                                        group, leadership -> runInView(leadership, body));
            } catch (Throwable failure) {
                if (failure instanceof NotLeaderException notLeader && !started.get()) {
                    return skipOrThrow(notLeader, invocation);
                }
                onAttemptFailed(invocation, failure);
                throw failure;
            }
        };
    }

    /** A coordinator of the application has already entered the lease, with its configured fencing. */
    private @Nullable Object runInView(Leadership leadership, LeaderBody<@Nullable Object, Exception> body)
            throws Exception {
        LeaseFrame frame = fenced == null ? () -> {} : leaseOf(leadership).enter();
        try {
            return body.run(leadership);
        } finally {
            frame.leave();
        }
    }

    /** Reads the annotation. The result must not be used if {@code attributes} reports problems afterwards. */
    public static LeaderMethod read(
            LeaderOnly annotation,
            AnnotationAttributes attributes,
            Supplier<InstanceCoordinator> coordinator,
            Supplier<@Nullable Object> use) {
        List<String> problems = attributes.problems();
        String group = attributes.text("group", annotation.group());
        ReturnType returnType = ReturnType.of(attributes.method(), attributes.targetClass());
        String returnTypeName = Signatures.returnType(attributes.method()).getSimpleName();
        if ((returnType.isStage() || returnType.isPublisher()) && !Signatures.isCoroutine(attributes.method())) {
            problems.add("it returns " + returnTypeName
                    + " and keeps running after it has returned, so it could not be stopped when leadership"
                    + " ends. Do the work before the method returns, or call InstanceCoordinator.callAsLeader"
                    + " where the work runs.");
        } else if (!returnType.canSkip() && annotation.elsewhere() == Elsewhere.SKIP) {
            problems.add("a skipped call has no value for its return type, which is " + returnTypeName
                    + ". Return void or Optional, or set elsewhere to FAIL on the method.");
        }
        if (problems.isEmpty()) {
            attributes.beans().getBeanProvider(ElectionRuntime.class).ifUnique(elections -> elections.join(group));
            // Fails for an unknown group
            attributes.tryCreate("", () -> coordinator.get().status(group));
        }
        return new LeaderMethod(
                group,
                annotation.elsewhere(),
                attributes.readSingleValue("fenced", annotation.fenced()),
                returnType,
                coordinator,
                use);
    }
}
