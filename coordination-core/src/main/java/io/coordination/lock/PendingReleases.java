package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Retries each release until the store confirms it, or until the lease is certain to have expired because it is no
 * longer renewed.
 */
final class PendingReleases {

    static final CompletableFuture<Boolean> NONE_PENDING = CompletableFuture.completedFuture(true);

    /** Beyond this limit, the release whose lease expires first is abandoned. */
    private static final int MAX_PENDING = 16;

    private final Resource resource;
    private final Queue<Effect> effects;
    private final List<PendingRelease> pending = new ArrayList<>(1);

    /** @param confirmation completes with the store's first response, or when the release is abandoned */
    private record PendingRelease(
            Effect.Release effect,
            long expiresAt,
            long nextAttemptAt,
            long retryInterval,
            CompletableFuture<Boolean> confirmation) {}

    PendingReleases(Resource resource, Queue<Effect> effects) {
        this.resource = resource;
        this.effects = effects;
    }

    void begin(Ticket ticket, Duration lease, Moment now) {
        begin(ticket, lease, 0, now);
    }

    /** @param minimumHoldEnd the time until which the store may keep the lease for a minimum hold */
    void begin(Ticket ticket, Duration lease, long minimumHoldEnd, Moment now) {
        long expiresAt = Math.max(now.nanos(), minimumHoldEnd) + lease.toNanos();
        PendingRelease existing = find(ticket);
        if (existing != null) {
            pending.remove(existing);
            expiresAt = Math.max(expiresAt, existing.expiresAt);
        } else if (pending.size() == MAX_PENDING) {
            PendingRelease first = Collections.min(pending, Comparator.comparingLong(PendingRelease::expiresAt));
            pending.remove(first);
            effects.add(new Effect.Confirm(first.confirmation, false));
        }
        Effect.Release effect = new Effect.Release(resource, ticket);
        long retryInterval = lease.toNanos() / 10;
        CompletableFuture<Boolean> confirmation = existing == null ? new CompletableFuture<>() : existing.confirmation;
        pending.add(new PendingRelease(effect, expiresAt, now.nanos() + retryInterval, retryInterval, confirmation));
        effects.add(effect);
    }

    /**
     * Returns whether the store confirmed a pending release. If the outcome is unknown, the release is retried when
     * due.
     */
    boolean onResponse(Ticket ticket, ReleaseAnswer answer) {
        PendingRelease release = find(ticket);
        if (release == null) {
            return false;
        }
        boolean isReleased = answer instanceof ReleaseAnswer.Released;
        effects.add(new Effect.Confirm(release.confirmation, isReleased));
        return isReleased && pending.remove(release);
    }

    CompletableFuture<Boolean> confirmation(Ticket ticket) {
        PendingRelease release = find(ticket);
        return release == null ? NONE_PENDING : release.confirmation;
    }

    private @Nullable PendingRelease find(Ticket ticket) {
        for (PendingRelease release : pending) {
            if (release.effect.ticket().equals(ticket)) {
                return release;
            }
        }
        return null;
    }

    void tick(Moment now) {
        pending.removeIf(release ->
                release.expiresAt <= now.nanos() && effects.add(new Effect.Confirm(release.confirmation, false)));
        pending.replaceAll(release -> {
            if (release.nextAttemptAt > now.nanos()) {
                return release;
            }
            effects.add(release.effect);
            return new PendingRelease(
                    release.effect,
                    release.expiresAt,
                    now.nanos() + release.retryInterval,
                    release.retryInterval,
                    release.confirmation);
        });
    }

    long nextDueAt() {
        long nextDueAt = Long.MAX_VALUE;
        for (PendingRelease release : pending) {
            nextDueAt = Math.min(nextDueAt, Math.min(release.expiresAt, release.nextAttemptAt));
        }
        return nextDueAt;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }
}
