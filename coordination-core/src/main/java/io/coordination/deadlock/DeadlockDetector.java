package io.coordination.deadlock;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import io.coordination.deadlock.DeadlockMessage.HoldsRequest;
import io.coordination.deadlock.DeadlockMessage.HoldsResponse;
import io.coordination.lock.Deadlock;
import io.coordination.lock.Deadlock.Hold;
import io.coordination.lock.Deadlock.Wait;
import io.coordination.lock.LongWaits;
import io.coordination.lock.Resource;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Breaks deadlocks between linked instances that share a store. While this instance has {@linkplain LongWaits long
 * waits}, it queries all instances twice a second for the holders that block those waits. It aborts only its own waits.
 * A lost message only delays detection.
 *
 * <p>Thread-safe and non-blocking.
 *
 * @hidden
 */
@Internal
public final class DeadlockDetector implements AutoCloseable {

    static final Destination DESTINATION = new Destination("deadlocks");

    private static final long ROUND_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ProcessId self;
    private final LongWaits waits;
    private final Channel channel;
    private final Stepper stepper;

    // Guarded by the stepper
    private final KnownHolds knownHolds = new KnownHolds();
    private long nextRoundAt = Alarm.NEVER;

    private DeadlockDetector(ProcessId self, LongWaits waits, Channel channel, TimeSource time, Scheduler scheduler) {
        this.self = self;
        this.waits = waits;
        this.channel = channel;
        this.stepper = new Stepper(time, scheduler, this::beginRoundIfDue);
    }

    /**
     * Starts a detector. Must be called before the channel opens its links.
     *
     * @param self the process id that the channel and the lock manager use
     */
    public static DeadlockDetector start(
            ProcessId self, LongWaits waits, Channel channel, TimeSource time, Scheduler scheduler) {
        return new DeadlockDetector(self, waits, channel, time, scheduler).start();
    }

    private DeadlockDetector start() {
        channel.receive(DESTINATION, this::onMessage);
        waits.addListener(this::wake);
        // There may already be a long wait
        wake();
        return this;
    }

    /** Stops the detector. */
    @Override
    public void close() {
        stepper.close();
    }

    private void wake() {
        stepper.act(now -> nextRoundAt = nextRoundAt == Alarm.NEVER ? now : nextRoundAt);
    }

    private long beginRoundIfDue(long now) {
        if (nextRoundAt <= now) {
            List<Wait> localWaits = waits.list();
            nextRoundAt = localWaits.isEmpty() ? Alarm.NEVER : now + ROUND_INTERVAL_NANOS;
            query(knownHolds.beginRound(localWaits));
        }
        return nextRoundAt;
    }

    private void onMessage(ProcessId from, Body body) throws MalformedMessageException {
        DeadlockMessage message = DeadlockWire.read(from, body);
        if (message instanceof HoldsRequest request) {
            HoldsResponse response =
                    new HoldsResponse(from.incarnation(), request.round(), findLocalHolds(request.resources()));
            send(from.nodeId(), DeadlockWire.write(response));
        } else if (message instanceof HoldsResponse response && response.incarnation() == self.incarnation()) {
            stepper.act(now -> query(knownHolds.onResponse(response.round(), response.holds())));
        }
    }

    /** Queries this instance and the others, and aborts the waits of victims in this instance. */
    private void query(List<Resource> initialResources) {
        List<Resource> queried = new ArrayList<>();
        for (List<Resource> next = initialResources;
                !next.isEmpty();
                next = knownHolds.onResponse(knownHolds.round(), findLocalHolds(next))) {
            queried.addAll(next);
        }
        if (!queried.isEmpty()) {
            HoldsRequest request = new HoldsRequest(knownHolds.round(), queried);
            stepper.afterwards(() -> sendToAll(DeadlockWire.write(request)));
        }
        for (Deadlock deadlock : knownHolds.findDeadlocks()) {
            if (deadlock.victim().caller().process().equals(self)) {
                stepper.afterwards(() -> waits.abortVictim(deadlock));
            }
        }
    }

    private Map<Resource, List<Hold>> findLocalHolds(List<Resource> resources) {
        Map<Resource, List<Hold>> found = new LinkedHashMap<>();
        for (Resource resource : resources) {
            List<Hold> holds = waits.findHolds(resource);
            if (!holds.isEmpty()) {
                found.put(resource, holds);
            }
        }
        return found;
    }

    private void sendToAll(List<Body> bodies) {
        for (Member member : channel.members()) {
            // An instance without a detector would log a warning about the message
            if (member.linked() != null && channel.hasReceiver(member.node(), DESTINATION)) {
                send(member.node(), bodies);
            }
        }
    }

    private void send(String node, List<Body> bodies) {
        bodies.forEach(body -> channel.send(node, Lane.DATA, DESTINATION, body));
    }
}
