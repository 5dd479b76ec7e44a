package io.coordination.durable.internal;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.CrossInstanceSynchronizer.Subscription;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.Member;
import io.coordination.channel.MemberChange;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Waivers} of this process over its links. Thread-safe. */
public final class WaiverExchange {

    private static final Destination DESTINATION = new Destination("durable-waivers");

    private final @Nullable Channel channel;
    private final Stepper stepper;

    // Accessed only within steps
    private final Waivers waivers;
    private final List<CompletableFuture<@Nullable Void>> revocations = new ArrayList<>();
    private long sentVersion;
    private long nextRenewalAt = Alarm.NEVER;

    /** @param channel null if there are no links */
    public WaiverExchange(ProcessId self, @Nullable Channel channel, TimeSource time, Scheduler scheduler) {
        this.channel = channel;
        this.waivers = new Waivers(self);
        this.stepper = new Stepper(time, scheduler, this::afterStep);
    }

    /** Must be called before the links open. A process that has not called it always gets the broadcast. */
    public void registerReceiver() {
        if (channel != null) {
            channel.receive(DESTINATION, (from, body) -> onNotice(from, WaiverNotice.read(body)));
            channel.watch(this::onMemberChanged);
            stepper.act(now -> nextRenewalAt = now + Waivers.RENEWAL_INTERVAL_NANOS);
        }
    }

    public boolean isWaived(String topic, List<ProcessId> receivers) {
        return stepper.take(now -> waivers.isWaived(topic, receivers, now));
    }

    /** See {@link Waivers#admit}. */
    public boolean admit(ProcessId newcomer) {
        return stepper.take(now -> waivers.admit(newcomer, now));
    }

    /** See {@link Waivers#onLogKnown}. */
    public void onLogKnown(String topic, long log) {
        stepper.act(now -> waivers.onLogKnown(topic, log));
    }

    /**
     * Subscribes to the broadcast, and blocks until every publisher broadcasts the topic. That takes a round trip, or
     * at most the lease of a waiver if a publisher does not answer.
     */
    public Subscription subscribe(CrossInstanceSynchronizer broadcast, Subscriber<?> subscriber) {
        Subscription subscription = broadcast.subscribe(subscriber);
        CompletableFuture<@Nullable Void> revocation = new CompletableFuture<>();
        stepper.act(now -> {
            waivers.addSubscriber(subscriber.topic());
            revocations.add(revocation);
        });
        revocation.join();
        AtomicBoolean isClosed = new AtomicBoolean();
        return () -> {
            subscription.close();
            if (!isClosed.getAndSet(true)) {
                stepper.act(now -> waivers.removeSubscriber(subscriber.topic()));
            }
        };
    }

    /** Tells the other processes that their subscribers need not wait for this one. */
    public void close() {
        stepper.act(now -> {
            waivers.leave();
            if (nextRenewalAt != Alarm.NEVER) {
                stepper.afterwards(this::sendToAll);
            }
            nextRenewalAt = Alarm.NEVER;
        });
        stepper.close();
    }

    private void onMemberChanged(MemberChange change) {
        ProcessId linked = change.linked();
        if (linked != null) {
            send(linked);
        }
    }

    private void onNotice(ProcessId from, WaiverNotice notice) {
        if (stepper.take(now -> waivers.onNotice(from, notice, now))) {
            send(from);
        }
    }

    /** Runs at the end of each step. Returns the time at which the next step is due. */
    private long afterStep(long now) {
        boolean isRunning = nextRenewalAt != Alarm.NEVER;
        boolean isRenewalDue = nextRenewalAt <= now;
        if (isRenewalDue) {
            waivers.tick(now);
            nextRenewalAt = now + Waivers.RENEWAL_INTERVAL_NANOS;
        }
        if (isRenewalDue || isRunning && sentVersion != waivers.version()) {
            sentVersion = waivers.version();
            stepper.afterwards(this::sendToAll);
        }
        long revocationEndsAt = revocations.isEmpty() ? Alarm.NEVER : waivers.revocationEndsAt();
        if (revocationEndsAt > now && isRunning) {
            return Math.min(nextRenewalAt, revocationEndsAt);
        }
        revocations.forEach(revocation -> revocation.complete(null));
        revocations.clear();
        return nextRenewalAt;
    }

    private void sendToAll() {
        Objects.requireNonNull(channel).members().stream()
                .map(Member::linked)
                .filter(Objects::nonNull)
                .forEach(this::send);
    }

    private void send(ProcessId to) {
        if (channel != null && channel.hasReceiver(to.nodeId(), DESTINATION)) {
            WaiverNotice notice = stepper.take(now -> waivers.noticeFor(to, now));
            channel.send(to.nodeId(), Lane.DATA, DESTINATION, notice.write());
        }
    }
}
