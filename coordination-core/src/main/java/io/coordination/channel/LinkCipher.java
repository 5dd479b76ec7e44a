package io.coordination.channel;

import java.util.List;

/** Encrypts and decrypts the frames that pass between a link and its connection ({@link Pipe}). Not thread-safe. */
interface LinkCipher {

    /** No encryption. Used for listed instances, whose connections use TLS if the operator configures it. */
    LinkCipher NONE = new LinkCipher() {
        @Override
        public List<Frame> encrypt(List<Frame> frames) {
            return frames;
        }

        @Override
        public List<Frame> decrypt(Frame frame) {
            return List.of(frame);
        }
    };

    /** {@return the frames to write} The cipher may add its own frames, even if the link has none to send. */
    List<Frame> encrypt(List<Frame> frames) throws LinkRefusedException;

    /** {@return the decrypted frames for the link, possibly none} */
    List<Frame> decrypt(Frame frame) throws LinkRefusedException;
}
