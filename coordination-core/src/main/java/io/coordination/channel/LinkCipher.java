package io.coordination.channel;

import java.util.List;

/** Stands between the frames of a link and those of its pipe. Not safe for several threads. */
interface LinkCipher {

    /** For listed nodes, whose pipes have TLS if the operator configures it. */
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

    /** {@return the frames to write} The cipher may have frames of its own, even if the link has none. */
    List<Frame> encrypt(List<Frame> frames) throws LinkRefusedException;

    /** {@return the frames for the link, perhaps none} */
    List<Frame> decrypt(Frame frame) throws LinkRefusedException;

    /** {@return the maximum length of a body} */
    default int longestBody() {
        return Body.LONGEST;
    }
}
