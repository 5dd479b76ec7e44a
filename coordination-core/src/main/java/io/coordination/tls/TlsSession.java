package io.coordination.tls;

import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Drives an {@link SSLEngine} over a stream of bytes. Both ends show a certificate. No plain byte goes in or out before the other end has
 * proved who it is.
 *
 * <p>Threads: one at a time. Blocking: never. Failure: after an exception the session must not be used.
 */
public final class TlsSession {

    /** Which end of a session this process is. */
    public enum Side {
        CLIENT,
        SERVER
    }

    /**
     * A handshake with pinned keys needs about 1 KiB, or up to 3 KiB with a post-quantum key exchange. The JDK may keep 33 bytes for each
     * byte of a hello.
     */
    private static final int MAXIMUM_HANDSHAKE_BYTES = 3_500;

    private final SSLEngine engine;
    private final @Nullable PinnedKey pinned;
    private final @Nullable TlsSession outer;
    private boolean isEstablished;
    private int handshakeBytes;

    /** Plain bytes that wait for the end of the handshake. */
    private ByteBuffer unsent = ByteBuffer.allocate(0);

    /** The beginning of a record. The engine refuses a record that would be longer than 17 KiB. */
    private ByteBuffer unread = ByteBuffer.allocate(0);

    /** Records to send. */
    private ByteBuffer records = ByteBuffer.allocate(0);

    /** @param outer the session that carries the records of this one; null for none */
    TlsSession(SSLEngine engine, Side side, @Nullable PinnedKey pinned, @Nullable TlsSession outer)
            throws SSLException {
        this.engine = engine;
        this.pinned = pinned;
        this.outer = outer;
        engine.setUseClientMode(side == Side.CLIENT);
        engine.setNeedClientAuth(true);
        engine.beginHandshake();
        advance();
    }

    /** {@return whether the other end has proved who it is} */
    public boolean isEstablished() {
        return isEstablished;
    }

    /** Encrypts these bytes, or keeps a copy until the handshake has ended. {@link #drain} returns the result. */
    public void write(ByteBuffer plain) throws SSLException {
        if (!isEstablished) {
            unsent = concatenate(unsent, plain);
            return;
        }
        while (plain.hasRemaining()) {
            wrap(plain);
            advance();
        }
    }

    /** {@return the bytes to send, which are valid until the next call of any method} Reading may produce some, too. */
    public ByteBuffer drain() throws SSLException {
        ByteBuffer drained = records.duplicate().flip();
        records.clear();
        if (outer == null) {
            return drained;
        }
        outer.write(drained);
        return outer.drain();
    }

    /** {@return the plain bytes of all records that are complete now, in an array of their own} It may overwrite the argument. */
    public ByteBuffer read(ByteBuffer received) throws SSLException {
        ByteBuffer next = outer == null ? received : outer.read(received);
        unread = unread.hasRemaining() ? concatenate(unread, next) : next;
        // A record is longer than its content
        ByteBuffer plain = ByteBuffer.allocate(unread.remaining());
        while (unread.hasRemaining()) {
            SSLEngineResult result = engine.unwrap(unread, plain);
            if (result.getStatus() == Status.BUFFER_UNDERFLOW) {
                break;
            } else if (result.getStatus() == Status.BUFFER_OVERFLOW) {
                // The engine wants room for a whole record, even if only a part of it has come
                int room = engine.getSession().getApplicationBufferSize();
                if (plain.remaining() < room) {
                    plain = ByteBuffer.allocate(plain.position() + room).put(plain.flip());
                    continue;
                }
            } else if (!isEstablished) {
                checkHandshake(result);
            }
            requireProgress(result);
            advance();
        }
        return plain.flip();
    }

    /** Runs before the task that parses the record. */
    private void checkHandshake(SSLEngineResult result) throws SSLException {
        handshakeBytes += result.bytesConsumed();
        if (result.bytesProduced() > 0) {
            throw new SSLException("it sent data before the end of the handshake");
        } else if (pinned != null && handshakeBytes > MAXIMUM_HANDSHAKE_BYTES) {
            throw new SSLException("it has more than " + MAXIMUM_HANDSHAKE_BYTES + " bytes");
        }
    }

    /** Replaces the keys of both directions (KeyUpdate of RFC 8446). */
    public void updateKeys() throws SSLException {
        if (outer != null) {
            // This session may be of TLS 1.2, where the call would renegotiate
            outer.updateKeys();
            return;
        }
        try {
            engine.beginHandshake();
        } catch (UnsupportedOperationException otherProvider) {
            // Such a provider updates its keys by itself, after a number of records
            return;
        }
        advance();
    }

    /** Does all that the handshake can do without more input. */
    private void advance() throws SSLException {
        while (true) {
            HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                Objects.requireNonNull(engine.getDelegatedTask()).run();
            } else if (status == HandshakeStatus.NEED_WRAP) {
                wrap(ByteBuffer.allocate(0));
            } else if (status == HandshakeStatus.NOT_HANDSHAKING && !isEstablished) {
                establish();
            } else {
                return;
            }
        }
    }

    private void establish() throws SSLException {
        try {
            // Fails for a session without certificate
            var chain = engine.getSession().getPeerCertificates();
            if (pinned != null) {
                // Once more, as an engine does not ask its trust manager when it resumes a session
                pinned.check(chain);
            }
        } catch (CertificateException e) {
            throw new SSLPeerUnverifiedException(e.getMessage());
        }
        isEstablished = true;
        write(unsent);
    }

    private void wrap(ByteBuffer plain) throws SSLException {
        int room = engine.getSession().getPacketBufferSize();
        if (records.remaining() < room) {
            records = ByteBuffer.allocate(2 * records.position() + room).put(records.flip());
        }
        requireProgress(engine.wrap(plain, records));
    }

    private static void requireProgress(SSLEngineResult result) throws SSLException {
        boolean isStuck = result.bytesConsumed() + result.bytesProduced() == 0
                && (result.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
                        || result.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP);
        if (result.getStatus() != Status.OK || isStuck) {
            throw new SSLException("the session has ended with the status " + result.getStatus());
        }
    }

    private static ByteBuffer concatenate(ByteBuffer first, ByteBuffer second) {
        return ByteBuffer.allocate(first.remaining() + second.remaining())
                .put(first)
                .put(second)
                .flip();
    }
}
