package io.coordination.channel;

import io.coordination.tls.TlsPeer;
import io.coordination.tls.TlsSession;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;

/**
 * Sends the frames of a link inside TLS, and the TLS records as messages on the underlying connection ({@link Pipe}).
 * Only the dialer's hello is sent outside TLS, because the acceptor needs it to choose which key to pin. The
 * authentication proofs cover the hello.
 *
 * <p>A pipe expects its own handshake before it carries large messages. Both ends therefore also send the handshake
 * frames (welcome, proof, accepted), without content, outside TLS. The link ignores these frames.
 */
final class TlsCipher implements LinkCipher {
    private static final Destination TLS = new Destination("tls");

    /** A group of frames, including its length prefix, fits into one TLS record. */
    private static final int GROUP_BYTES = (16 << 10) - Integer.BYTES;

    /** Large enough for one record, even with a second session for the configured certificates. */
    private static final int CHUNK_BYTES = 17 << 10;

    /** The dialer updates the keys of both ends every hour. */
    private static final long PINGS_PER_KEY = Duration.ofHours(1).dividedBy(LinkLimits.PING_INTERVAL);

    private final Role role;
    private final TlsSession session;
    private final WireWriter groupWriter = new WireWriter(FrameCodec.MAX_GROUP_BYTES);

    /** The bytes of an incomplete group of frames. */
    private ByteBuffer unread = ByteBuffer.allocate(0);

    private boolean hasSentHandshake;
    private boolean hasDecryptedData;
    private boolean hasFailed;
    private long pings;

    /** @param hasVerifiedCertificates whether the pipe has already verified the configured certificates */
    TlsCipher(TlsPeer peer, Role role, boolean hasVerifiedCertificates) throws LinkRefusedException {
        this.role = role;
        TlsSession.Side side = role == Role.DIALER ? TlsSession.Side.CLIENT : TlsSession.Side.SERVER;
        try {
            session = hasVerifiedCertificates ? peer.open(side) : peer.openWithCertificates(side);
        } catch (SSLException | RuntimeException e) {
            throw handleFailure(e);
        }
    }

    @Override
    public List<Frame> encrypt(List<Frame> frames) throws LinkRefusedException {
        if (hasFailed || !session.isEstablished() && frames.stream().anyMatch(Frame.Refused.class::isInstance)) {
            hasFailed = true;
            return frames.stream().filter(Frame.Refused.class::isInstance).toList();
        } else if (!hasSentHandshake && frames.isEmpty()) {
            return frames;
        }
        List<Frame> outerFrames = new ArrayList<>();
        List<Frame> innerFrames = hasSentHandshake ? frames : addHandshakeFrames(frames, outerFrames);
        try {
            addRecords(outerFrames);
            for (int next = 0; next < innerFrames.size(); ) {
                next = write(innerFrames, next, outerFrames);
                addRecords(outerFrames);
            }
        } catch (SSLException | RuntimeException e) {
            throw handleFailure(e);
        }
        return outerFrames;
    }

    /** Adds the outer handshake frames, and returns the frames to send inside TLS. */
    private List<Frame> addHandshakeFrames(List<Frame> initialFrames, List<Frame> outerFrames) {
        hasSentHandshake = true;
        if (role == Role.ACCEPTOR) {
            outerFrames.add(new Frame.Welcome(Greeting.of(Map.of()), ""));
            return initialFrames;
        }
        outerFrames.add(initialFrames.get(0));
        outerFrames.add(new Frame.Proof(""));
        return initialFrames.subList(1, initialFrames.size());
    }

    /** Encrypts one group, and returns the index after its last frame. */
    private int write(List<Frame> frames, int first, List<Frame> outerFrames) throws SSLException {
        int end = FrameCodec.findEndOfGroup(frames, first, GROUP_BYTES);
        for (int i = 0; i < Integer.BYTES; i++) {
            groupWriter.octet(0);
        }
        for (Frame frame : frames.subList(first, end)) {
            FrameCodec.write(frame, groupWriter);
            if (frame instanceof Frame.Accepted) {
                outerFrames.add(frame);
            } else if (frame instanceof Frame.Ping && role == Role.DIALER && ++pings % PINGS_PER_KEY == 0) {
                session.updateKeys();
            }
        }
        ByteBuffer bytes = groupWriter.drainBuffer();
        session.write(bytes.putInt(0, bytes.remaining() - Integer.BYTES));
        return end;
    }

    private void addRecords(List<Frame> outerFrames) throws SSLException {
        ByteBuffer records = session.drain();
        while (records.hasRemaining()) {
            byte[] chunk = new byte[Math.min(CHUNK_BYTES, records.remaining())];
            records.get(chunk);
            outerFrames.add(new Frame.Message(0, TLS, Body.of(chunk)));
        }
    }

    @Override
    public List<Frame> decrypt(Frame frame) throws LinkRefusedException {
        return switch (frame) {
            case Frame.Message message when message.destination().equals(TLS) -> read(message.body());
            // The remote end may have no TLS session in which to send the reason
            case Frame.Refused refused
            when !hasDecryptedData ->
                List.of(new Frame.Refused(LinkRefusedException.sanitizeUnauthenticated(refused.reason())));
            case Frame.Welcome _, Frame.Proof _ -> List.of();
            // Allowed only after decrypting data, because this frame lifts the pipe's limits for unauthenticated input
            case Frame.Accepted _ when hasDecryptedData -> List.of();
            default -> throw LinkRefusedException.tamperedInTransit();
        };
    }

    private List<Frame> read(Body records) throws LinkRefusedException {
        try {
            ByteBuffer plain = session.read(ByteBuffer.wrap(records.array, records.offset, records.length()));
            hasDecryptedData |= plain.hasRemaining();
            unread = unread.hasRemaining()
                    ? ByteBuffer.allocate(unread.remaining() + plain.remaining())
                            .put(unread)
                            .put(plain)
                            .flip()
                    : plain;
        } catch (SSLException | RuntimeException e) {
            throw handleFailure(e);
        }
        try {
            return readCompleteGroups();
        } catch (MalformedMessageException e) {
            throw new LinkRefusedException(Cause.MALFORMED, String.valueOf(e.getMessage()));
        }
    }

    private List<Frame> readCompleteGroups() throws MalformedMessageException, LinkRefusedException {
        List<Frame> frames = new ArrayList<>();
        while (unread.remaining() >= Integer.BYTES) {
            int begin = unread.position() + Integer.BYTES;
            int length = unread.getInt(unread.position());
            if (length < 0 || length > FrameCodec.MAX_GROUP_BYTES) {
                throw new LinkRefusedException(
                        Cause.TOO_LARGE, "it sent more than " + FrameCodec.MAX_GROUP_BYTES + " bytes in one batch.");
            } else if (length > unread.limit() - begin) {
                break;
            }
            frames.addAll(FrameCodec.read(unread.array(), begin, length));
            unread.position(begin + length);
        }
        return frames;
    }

    private LinkRefusedException handleFailure(Exception failure) {
        hasFailed = true;
        return hasDecryptedData
                ? LinkRefusedException.tamperedInTransit()
                : new LinkRefusedException(
                        Cause.SECRET,
                        "the TLS handshake failed: " + failure.getMessage()
                                + ". If coordination.peers.ssl.bundle is set on one instance, it must be set on all, and"
                                + " they must trust each other's certificates.");
    }
}
