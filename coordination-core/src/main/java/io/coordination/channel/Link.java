package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.runtime.LogText;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The protocol state machine for one end of a link, from the opening of its connection ({@link Pipe}) until it ends. It
 * performs no I/O: the time is passed in with every event, {@link #nextFrames} returns the frames to write, and
 * {@link #nextTickAt} returns the time of the next {@link #tick}. Not thread-safe.
 */
final class Link {

    private static final long NANOS_PER_MICRO = 1_000;
    private static final double NANOS_PER_SECOND = 1_000_000_000;

    /** The link is closed after this many consecutive measurements of an excessive clock difference. */
    private static final int MAX_CLOCK_VIOLATIONS = 3;

    /** Called synchronously while the link processes an event. */
    interface Listener {

        /**
         * Called when both ends have been authenticated.
         *
         * @throws LinkRefusedException if this instance is already linked to another process with the same node id
         */
        void admit(ProcessId process) throws LinkRefusedException;

        /** Called when messages can be sent. */
        void onUp();

        void onMessages(List<Frame.Message> messages);

        /**
         * Called when the link has ended.
         *
         * @param cause the reason category, or null if the remote end sent nothing invalid
         * @param announced whether either end announced that it was closing the link
         */
        void onEnded(@Nullable Cause cause, String reason, boolean announced);
    }

    record Statistics(
            boolean sameGroup,
            @Nullable Duration roundTrip,
            @Nullable Duration clockDifference,
            int queuedControlFrames,
            int queuedDataFrames) {}

    private final String dialedNodeId;
    private final Listener listener;
    private final Duration maxClockDifference;
    final Handshake handshake;
    private final OutgoingFrames outgoing = new OutgoingFrames();
    private List<Frame.Message> messages = new ArrayList<>();
    private LinkState state = LinkState.OPENING;
    private long deadline;
    private long nextPingAt;

    /** The time at which the cipher last accepted a frame. */
    long lastReceivedAt;

    private long lastCountedAt;
    private double remainingFrames = LinkLimits.FRAMES_PER_SECOND;
    private int clockViolations;
    private LinkCipher cipher = LinkCipher.NONE;
    private @Nullable Duration roundTrip;
    private @Nullable Duration clockDifference;

    /** @param dialedNodeId the node id that this end dials, or an empty string if the remote end dials */
    Link(String dialedNodeId, LinkIdentity local, Listener listener, Moment now) {
        this.dialedNodeId = dialedNodeId;
        this.listener = listener;
        this.maxClockDifference = local.maxClockDifference();
        this.handshake = new Handshake(local);
        this.lastReceivedAt = now.nanos();
        this.lastCountedAt = now.nanos();
        this.deadline = now.nanos() + LinkLimits.HANDSHAKE_TIMEOUT.toNanos();
    }

    void onOpened(boolean hasVerifiedCertificates, Moment now) {
        if (state != LinkState.OPENING) {
            return;
        }
        state = dialedNodeId.isEmpty() ? LinkState.WAITING : LinkState.GREETED;
        try {
            handshake.requireAuthentication(hasVerifiedCertificates);
            if (!dialedNodeId.isEmpty()) {
                outgoing.enqueueControl(handshake.hello(now));
                cipher = handshake.cipherAfterHello(Role.DIALER);
            }
        } catch (LinkRefusedException e) {
            refuse(e);
        }
    }

    /** @param frames the frames that arrived together, which count as one frame towards the rate limit */
    void onReceived(List<Frame> frames, Moment now) {
        if (state == LinkState.CLOSED) {
            return;
        }
        try {
            checkRateLimit(now);
            for (Frame encrypted : frames) {
                List<Frame> plain = cipher.decrypt(encrypted);
                for (int i = 0; i < plain.size(); i++) {
                    lastReceivedAt = now.nanos();
                    handleFrame(plain.get(i), now);
                }
            }
            dispatchMessages();
        } catch (LinkRefusedException e) {
            refuse(e);
        }
    }

    /**
     * A token bucket (ITU-T I.371) that limits the frames per second, and allows a burst of the same size after an idle
     * second.
     */
    private void checkRateLimit(Moment now) throws LinkRefusedException {
        double seconds = Math.max(0, now.nanos() - lastCountedAt) / NANOS_PER_SECOND;
        remainingFrames =
                Math.min(LinkLimits.FRAMES_PER_SECOND, remainingFrames + seconds * LinkLimits.FRAMES_PER_SECOND) - 1;
        if (remainingFrames < 0) {
            throw new LinkRefusedException(
                    Cause.TOO_MANY, "it sent more than " + LinkLimits.FRAMES_PER_SECOND + " frames in a second.");
        }
        lastCountedAt = now.nanos();
    }

    void onMalformed(Cause cause, String reason) {
        refuse(new LinkRefusedException(cause, LinkRefusedException.sanitizeUnauthenticated(reason)));
    }

    void onClosed(String reason) {
        if (state != LinkState.CLOSED) {
            end(null, LinkRefusedException.sanitizeUnauthenticated(reason), false);
        }
    }

    void tick(Moment now) {
        if (state.isInHandshake() && now.nanos() >= deadline) {
            onHandshakeTimeout();
        } else if (state == LinkState.UP) {
            if (now.nanos() - lastReceivedAt >= LinkLimits.GONE_TIMEOUT.toNanos()) {
                end(null, "nothing was received from it for " + LinkLimits.GONE_TIMEOUT.toSeconds() + " s.", false);
            } else if (now.nanos() >= nextPingAt) {
                // All links of a process ping in the same tick, because each tick visits all of them
                long interval = LinkLimits.PING_INTERVAL.toNanos();
                nextPingAt = now.nanos() + interval - Math.floorMod(now.nanos(), interval);
                outgoing.ping = new Frame.Ping(now.nanos());
            }
        }
    }

    private void onHandshakeTimeout() {
        String within = " within " + LinkLimits.HANDSHAKE_TIMEOUT.toSeconds() + " s";
        if (state == LinkState.OPENING && !dialedNodeId.isEmpty()) {
            end(
                    null,
                    "its address did not respond" + within
                            + ": check that the instance is running and that no firewall blocks it.",
                    false);
        } else if (state == LinkState.GREETED && handshake.usesDiscovery()) {
            end(null, "it did not respond" + within + ".", false);
        } else {
            refuse(new LinkRefusedException(Cause.TOO_LATE, "it did not authenticate" + within + "."));
        }
    }

    /** Returns whether the message was accepted. */
    boolean offer(Lane lane, Destination destination, Body body) {
        return state == LinkState.UP && outgoing.offer(lane, destination, body);
    }

    void closeGracefully(String reason) {
        if (state != LinkState.CLOSED) {
            List<Frame> finalFrames = outgoing.finalFrames();
            end(null, reason, true);
            finalFrames.forEach(outgoing::enqueueControl);
            outgoing.enqueueControl(new Frame.Refused(reason));
        }
    }

    List<Frame> nextFrames() {
        try {
            return cipher.encrypt(outgoing.next());
        } catch (LinkRefusedException e) {
            if (state != LinkState.CLOSED) {
                end(e.refusalCause, e.reason, false);
            }
            return List.of();
        }
    }

    boolean isClosed() {
        return state == LinkState.CLOSED;
    }

    boolean isUp() {
        return state == LinkState.UP;
    }

    long nextTickAt() {
        if (state == LinkState.CLOSED) {
            return Long.MAX_VALUE;
        }
        return state == LinkState.UP ? nextPingAt : deadline;
    }

    Statistics statistics() {
        return new Statistics(
                handshake.isSameGroup(),
                roundTrip,
                clockDifference,
                outgoing.queueSize(Lane.CONTROL),
                outgoing.queueSize(Lane.DATA));
    }

    private void handleFrame(Frame frame, Moment now) throws LinkRefusedException {
        if (!state.allows(frame)) {
            throw new LinkRefusedException(
                    Cause.MALFORMED,
                    "it sent " + frame.getClass().getSimpleName() + " while the link was " + state.name() + ".");
        }
        switch (frame) {
            case Frame.Message message -> {
                messages.add(message);
                if (message.lane() == Lane.DATA) {
                    outgoing.acknowledge(message);
                }
            }
            case Frame.Ping ping -> outgoing.pong = new Frame.Pong(ping.stamp(), now.micros());
            case Frame.Pong pong -> handlePong(pong, now);
            case Frame.Acknowledged acknowledged -> {
                if (!outgoing.onAcknowledged(acknowledged.number())) {
                    throw new LinkRefusedException(Cause.MALFORMED, "it acknowledged a message that was never sent.");
                }
            }
            case Frame.Hello hello -> {
                outgoing.enqueueControl(handshake.respond(hello, now));
                cipher = handshake.cipherAfterHello(Role.ACCEPTOR);
                state = LinkState.WELCOMED;
            }
            case Frame.Welcome welcome -> {
                outgoing.enqueueControl(handshake.respond(welcome, dialedNodeId, now));
                state = LinkState.PROVED;
            }
            case Frame.Proof proof -> {
                handshake.verifyProof(proof.proof(), Role.DIALER);
                listener.admit(handshake.remoteProcess());
                outgoing.enqueueControl(new Frame.Accepted());
                onUp(now);
            }
            case Frame.Accepted _ -> {
                listener.admit(handshake.remoteProcess());
                onUp(now);
            }
            case Frame.Refused refused -> end(null, refused.reason(), true);
        }
    }

    private void onUp(Moment now) {
        state = LinkState.UP;
        nextPingAt = now.nanos();
        listener.onUp();
    }

    private void handlePong(Frame.Pong pong, Moment now) throws LinkRefusedException {
        long roundTripNanos = now.nanos() - pong.echo();
        if (roundTripNanos < 0) {
            throw new LinkRefusedException(Cause.MALFORMED, "it responded to a ping that was never sent.");
        }
        roundTrip = Duration.ofNanos(roundTripNanos);
        long aheadNanos = (pong.wallMicros() - now.micros()) * NANOS_PER_MICRO + roundTripNanos / 2;
        clockDifference = Duration.ofNanos(aheadNanos);
        clockViolations =
                Math.abs(aheadNanos) - roundTripNanos / 2 > maxClockDifference.toNanos() ? clockViolations + 1 : 0;
        if (clockViolations >= MAX_CLOCK_VIOLATIONS) {
            throw new LinkRefusedException(
                    Cause.CLOCK,
                    "its clock has drifted to " + aheadNanos / 1_000_000 + " ms ahead, but only "
                            + maxClockDifference.toMillis()
                            + " ms are allowed in either direction. Synchronize the clocks of the machines (NTP).");
        }
    }

    private void refuse(LinkRefusedException e) {
        if (state != LinkState.CLOSED) {
            end(e.refusalCause, e.reason, false);
            outgoing.enqueueControl(new Frame.Refused(e.reason));
        }
    }

    private void end(@Nullable Cause cause, String reason, boolean announced) {
        outgoing.clear();
        state = LinkState.CLOSED;
        dispatchMessages();
        listener.onEnded(cause, LogText.of(reason), announced);
    }

    private void dispatchMessages() {
        if (!messages.isEmpty()) {
            listener.onMessages(messages);
            messages = new ArrayList<>();
        }
    }
}
