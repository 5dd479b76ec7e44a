package io.coordination.channel;

import io.coordination.ProcessId;
import io.coordination.runtime.LogText;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of one end of a link, from the opening of its pipe to its end. Pure: time comes in with every event, {@link #next} returns
 * the frames to write, and {@link #due} the time of the next {@link #tick}. Not safe for several threads.
 */
final class Link {

    private static final long NANOS_PER_MICRO = 1_000;
    private static final double NANOS_PER_SECOND = 1_000_000_000;

    /** After so many wrong clocks in a row the link is refused. */
    private static final int STRIKES = 3;

    /** Called within a step of the link. */
    interface Listener {

        /**
         * Both ends have proved who they are.
         *
         * @throws LinkRefusedException if this process is linked with another process of that node
         */
        void admit(ProcessId process) throws LinkRefusedException;

        /** Messages can be sent. */
        void up();

        void messages(List<Frame.Message> messages);

        /**
         * The link is over.
         *
         * @param cause null if the other end said nothing wrong
         * @param said whether one of the ends said that it leaves
         */
        void ended(@Nullable Cause cause, String reason, boolean said);
    }

    record View(
            boolean sameGroup,
            @Nullable Duration roundTrip,
            @Nullable Duration clockDifference,
            int controlWaiting,
            int dataWaiting) {}

    private final String dialed;
    private final Listener listener;
    private final Duration maxClockDifference;
    final Handshake handshake;
    private final Outgoing out = new Outgoing();
    private final List<Frame.Message> messages = new ArrayList<>();
    private LinkState state = LinkState.OPENING;
    private long deadline;
    private long nextPing;

    /** When the last frame came that the cipher has let through. */
    long lastHeard;

    private long lastCounted;
    private double framesLeft = LinkLimits.FRAMES_PER_SECOND;
    private int strikes;
    private LinkCipher cipher = LinkCipher.NONE;
    private @Nullable Duration roundTrip;
    private @Nullable Duration clockDifference;

    /** @param dialed the node that this end dials; empty if the other end dials */
    Link(String dialed, LinkIdentity own, Listener listener, Moment now) {
        this.dialed = dialed;
        this.listener = listener;
        this.maxClockDifference = own.maxClockDifference();
        this.handshake = new Handshake(own);
        this.lastHeard = now.nanos();
        this.lastCounted = now.nanos();
        this.deadline = now.nanos() + LinkLimits.HANDSHAKE.toNanos();
    }

    void opened(boolean certified, Moment now) {
        if (state != LinkState.OPENING) {
            return;
        }
        state = dialed.isEmpty() ? LinkState.WAITING : LinkState.GREETED;
        try {
            handshake.requireProvable(certified);
            if (!dialed.isEmpty()) {
                out.say(handshake.hello(now));
                cipher = handshake.cipherAfterHello(Role.DIALER);
            }
        } catch (LinkRefusedException e) {
            refuse(e);
        }
    }

    /** @param frames that came at once; they count as one frame of those that are allowed in a second */
    void received(List<Frame> frames, Moment now) {
        if (state == LinkState.CLOSED) {
            return;
        }
        try {
            countFrame(now);
            for (Frame encrypted : frames) {
                for (Frame frame : cipher.decrypt(encrypted)) {
                    lastHeard = now.nanos();
                    hear(frame, now);
                }
            }
            passOn();
        } catch (LinkRefusedException e) {
            refuse(e);
        }
    }

    /** A token bucket (ITU-T I.371): so many frames in a second, and as many at once after a quiet second. */
    private void countFrame(Moment now) throws LinkRefusedException {
        double seconds = Math.max(0, now.nanos() - lastCounted) / NANOS_PER_SECOND;
        framesLeft = Math.min(LinkLimits.FRAMES_PER_SECOND, framesLeft + seconds * LinkLimits.FRAMES_PER_SECOND) - 1;
        if (framesLeft < 0) {
            throw new LinkRefusedException(
                    Cause.TOO_MANY, "it said more than " + LinkLimits.FRAMES_PER_SECOND + " frames in a second.");
        }
        lastCounted = now.nanos();
    }

    void malformed(Cause cause, String reason) {
        refuse(new LinkRefusedException(cause, LinkRefusedException.unauthenticated(reason)));
    }

    void closed(String reason) {
        if (state != LinkState.CLOSED) {
            end(null, LinkRefusedException.unauthenticated(reason), false);
        }
    }

    void tick(Moment now) {
        if (state.isInHandshake() && now.nanos() >= deadline) {
            timedOut();
        } else if (state == LinkState.UP) {
            if (now.nanos() - lastHeard >= LinkLimits.GONE_AFTER.toNanos()) {
                end(null, "nothing was heard of it for " + LinkLimits.GONE_AFTER.toSeconds() + " s.", false);
            } else if (now.nanos() >= nextPing) {
                nextPing = now.nanos() + LinkLimits.PING_INTERVAL.toNanos();
                out.ping = new Frame.Ping(now.nanos());
            }
        }
    }

    private void timedOut() {
        String within = " within " + LinkLimits.HANDSHAKE.toSeconds() + " s";
        if (state == LinkState.OPENING && !dialed.isEmpty()) {
            end(
                    null,
                    "its address did not answer" + within
                            + ": check that the instance runs, and the firewalls in between.",
                    false);
        } else if (state == LinkState.GREETED && handshake.isWithDiscovered()) {
            end(null, "it did not answer" + within + ".", false);
        } else {
            refuse(new LinkRefusedException(Cause.TOO_LATE, "it did not show who it is" + within + "."));
        }
    }

    /** Says whether the message was taken. */
    boolean offer(Lane lane, Destination destination, Body body) {
        return state == LinkState.UP && body.length() <= cipher.longestBody() && out.offer(lane, destination, body);
    }

    void goodbye(String reason) {
        if (state != LinkState.CLOSED) {
            List<Frame> last = out.last();
            end(null, reason, true);
            last.forEach(out::say);
            out.say(new Frame.Refused(reason));
        }
    }

    List<Frame> next() {
        try {
            return cipher.encrypt(out.next());
        } catch (LinkRefusedException e) {
            if (state != LinkState.CLOSED) {
                end(e.kind, e.reason, false);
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

    long due() {
        if (state == LinkState.CLOSED) {
            return Long.MAX_VALUE;
        }
        return state == LinkState.UP ? nextPing : deadline;
    }

    View view() {
        return new View(
                handshake.isSameGroup(), roundTrip, clockDifference, out.waiting(Lane.CONTROL), out.waiting(Lane.DATA));
    }

    private void hear(Frame frame, Moment now) throws LinkRefusedException {
        if (!state.allows(frame)) {
            throw new LinkRefusedException(
                    Cause.MALFORMED,
                    "it said " + frame.getClass().getSimpleName() + " where a link is " + state.name() + ".");
        }
        if (frame instanceof Frame.Message message) {
            messages.add(message);
            if (message.lane() == Lane.DATA) {
                out.acknowledge(message);
            }
        } else if (frame instanceof Frame.Ping ping) {
            out.pong = new Frame.Pong(ping.stamp(), now.micros());
        } else if (frame instanceof Frame.Pong pong) {
            answered(pong, now);
        } else if (frame instanceof Frame.Acknowledged acknowledged) {
            if (!out.acknowledgedTo(acknowledged.number())) {
                throw new LinkRefusedException(Cause.MALFORMED, "it acknowledged what was not sent.");
            }
        } else if (frame instanceof Frame.Hello hello) {
            out.say(handshake.answer(hello, now));
            cipher = handshake.cipherAfterHello(Role.ACCEPTOR);
            state = LinkState.WELCOMED;
        } else if (frame instanceof Frame.Welcome welcome) {
            out.say(handshake.answer(welcome, dialed, now));
            state = LinkState.PROVED;
        } else if (frame instanceof Frame.Proof proof) {
            handshake.check(proof);
            listener.admit(handshake.process());
            out.say(new Frame.Accepted());
            up(now);
        } else if (frame instanceof Frame.Accepted) {
            listener.admit(handshake.process());
            up(now);
        } else if (frame instanceof Frame.Refused refused) {
            end(null, refused.reason(), true);
        }
    }

    private void up(Moment now) {
        cipher = handshake.cipherAfterAcceptance(dialed.isEmpty() ? Role.ACCEPTOR : Role.DIALER, cipher);
        state = LinkState.UP;
        nextPing = now.nanos();
        listener.up();
    }

    private void answered(Frame.Pong pong, Moment now) throws LinkRefusedException {
        long trip = now.nanos() - pong.echo();
        if (trip < 0) {
            throw new LinkRefusedException(Cause.MALFORMED, "it answered a ping that was not sent.");
        }
        roundTrip = Duration.ofNanos(trip);
        long ahead = (pong.wallMicros() - now.micros()) * NANOS_PER_MICRO + trip / 2;
        clockDifference = Duration.ofNanos(ahead);
        strikes = Math.abs(ahead) - trip / 2 > maxClockDifference.toNanos() ? strikes + 1 : 0;
        if (strikes >= STRIKES) {
            throw new LinkRefusedException(
                    Cause.CLOCK,
                    "its clock has come to be " + ahead / 1_000_000 + " ms ahead, and "
                            + maxClockDifference.toMillis()
                            + " ms are allowed either way. Synchronise the clocks of the machines (NTP).");
        }
    }

    private void refuse(LinkRefusedException e) {
        if (state != LinkState.CLOSED) {
            end(e.kind, e.reason, false);
            out.say(new Frame.Refused(e.reason));
        }
    }

    private void end(@Nullable Cause cause, String reason, boolean said) {
        out.clear();
        state = LinkState.CLOSED;
        passOn();
        listener.ended(cause, LogText.of(reason), said);
    }

    private void passOn() {
        if (!messages.isEmpty()) {
            listener.messages(List.copyOf(messages));
            messages.clear();
        }
    }
}
