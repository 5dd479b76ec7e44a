package io.coordination.lock;

import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Repeats each release until the store confirms it, or until the lease, which is not renewed any more, must have run out. */
final class Releases {

    /** Beyond so many the lease of the oldest is left to run out. */
    private static final int MOST = 16;

    private final Resource resource;
    private final Queue<Effect> effects;
    private final List<Pending> pending = new ArrayList<>(1);

    private record Pending(Effect.Release effect, long until, long nextAttempt, long pause) {}

    Releases(Resource resource, Queue<Effect> effects) {
        this.resource = resource;
        this.effects = effects;
    }

    void begin(Ticket ticket, Duration lease, Moment now) {
        remove(ticket);
        if (pending.size() == MOST) {
            pending.remove(0);
        }
        Effect.Release effect = new Effect.Release(resource, ticket);
        long pause = lease.toNanos() / 10;
        pending.add(new Pending(effect, now.nanos() + lease.toNanos(), now.nanos() + pause, pause));
        effects.add(effect);
    }

    /** Returns whether the store has confirmed a release that was pending. After an unknown answer it is repeated when due. */
    boolean answered(Ticket ticket, ReleaseAnswer answer) {
        return answer instanceof ReleaseAnswer.Released && remove(ticket);
    }

    private boolean remove(Ticket ticket) {
        for (int i = 0; i < pending.size(); i++) {
            if (pending.get(i).effect.ticket().equals(ticket)) {
                pending.remove(i);
                return true;
            }
        }
        return false;
    }

    void tick(Moment now) {
        pending.removeIf(release -> release.until <= now.nanos());
        pending.replaceAll(release -> {
            if (release.nextAttempt > now.nanos()) {
                return release;
            }
            effects.add(release.effect);
            return new Pending(release.effect, release.until, now.nanos() + release.pause, release.pause);
        });
    }

    long due() {
        long due = Long.MAX_VALUE;
        for (Pending release : pending) {
            due = Math.min(due, Math.min(release.until, release.nextAttempt));
        }
        return due;
    }

    boolean areDone() {
        return pending.isEmpty();
    }
}
