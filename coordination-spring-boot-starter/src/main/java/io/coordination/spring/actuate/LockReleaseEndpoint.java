package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Fence;
import io.coordination.lock.LeaseLoss;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.spring.actuate.CoordinationReport.HolderRow;
import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.DataFilter;
import io.coordination.spring.internal.monitoring.ReportText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Lets an operator revoke a lock whose holder hangs. Only the instance that holds the lock can do so. Each release is
 * logged and published as an audit event of type {@value #AUDIT_TYPE}.
 *
 * @hidden
 */
@Internal
@Endpoint(id = "lockrelease", defaultAccess = Access.NONE)
public final class LockReleaseEndpoint {

    static final String AUDIT_TYPE = "LOCK_RELEASED_BY_FORCE";

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");

    private final DistributedLockManager locks;
    private final List<Fence> fences;
    private final ApplicationEventPublisher events;
    private final DataFilter filter;

    public LockReleaseEndpoint(DistributedLockManager locks, List<Fence> fences, ApplicationEventPublisher events) {
        this(locks, fences, events, DataFilter.SHOW);
    }

    public LockReleaseEndpoint(
            DistributedLockManager locks, List<Fence> fences, ApplicationEventPublisher events, DataFilter filter) {
        this.filter = filter;
        this.locks = locks;
        this.fences = List.copyOf(fences);
        this.events = events;
    }

    /**
     * The result of a release request.
     *
     * @param holder absent if this instance did not hold the lock
     * @hidden
     */
    public record Released(
            boolean released,
            String name,
            @ApplicationData String key,
            @Nullable HolderRow holder,
            @Nullable String token,
            String outcome) {}

    @WriteOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public Released release(
            String name, @org.springframework.lang.Nullable @Nullable String key, SecurityContext security) {
        Resource resource = parseResource(name, key);
        LeaseLoss loss = locks.revoke(resource).orElse(null);
        if (loss == null) {
            return filter.apply(
                    new Released(false, resource.name(), resource.key(), null, null, describeHolder(resource)));
        }
        Operator operator = Operator.of(security);
        String token = loss.token().toString();
        log.warn(
                "The lease on {} with token {} was revoked from {} at the request of {}.",
                resource,
                token,
                loss.holder(),
                operator.name());
        String outcome = invalidateToken(loss);
        Map<String, Object> data = Map.of(
                "name", resource.name(),
                "key", resource.key(),
                "holder", loss.holder().toString(),
                "token", token,
                "outcome", outcome);
        operator.audit(events, AUDIT_TYPE, data);
        return filter.apply(
                new Released(true, resource.name(), resource.key(), HolderRow.of(loss.holder()), token, outcome));
    }

    private static Resource parseResource(String name, @Nullable String key) {
        try {
            return key == null ? Resource.named(name) : Resource.of(name, key);
        } catch (IllegalArgumentException e) {
            String reason = String.valueOf(e.getMessage());
            throw new InvalidEndpointRequestException(reason, reason);
        }
    }

    private String invalidateToken(LeaseLoss loss) {
        String released = "The lock is released. The former holder keeps running, unless it asked to be interrupted. ";
        if (fences.isEmpty()) {
            return released + "This instance checks no fencing tokens, so its writes are not rejected.";
        }
        try {
            fences.forEach(fence -> fence.shutOut(loss.resource(), loss.token()));
            return released + "Its writes are rejected only where its fencing token is checked.";
        } catch (RuntimeException e) {
            log.warn("The fencing token {} of {} could not be invalidated.", loss.token(), loss.resource(), e);
            return released
                    + "Its fencing token could not be invalidated, so its writes are rejected only after the next holder has written ("
                    + ReportText.shortened(filter.failure(e)) + ").";
        }
    }

    private String describeHolder(Resource resource) {
        try {
            Duration lease = locks.optionsFor(resource).lease();
            LockOptions probe = LockOptions.builtIn().withLease(lease).withWaitAtMost(Duration.ZERO);
            locks.acquire(resource, probe).close();
            return "The lock is not held.";
        } catch (LockNotAcquiredException e) {
            return "This instance does not hold the lock. Call the instance that holds it. "
                    + filter.text(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "This instance does not hold the lock. Call the instance that holds it.";
        }
    }
}
