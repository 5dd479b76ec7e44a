package io.coordination.stomp;

import io.coordination.channel.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a client's {@code ACK} frames for the link, which knows acknowledgements of data only, and refuses repeated ones.
 *
 * <p>In STOMP 1.2, each {@code MESSAGE} can be acknowledged, and that includes the earlier ones of its subscription. So the {@code ack}
 * header of control and of bundles names the last data of the subscription.
 *
 * <p>Threads: one at a time.
 */
final class Acknowledgements {

    private static final Pattern ID = Pattern.compile("[0-9]{1,18}/([0-9]{1,18})");

    /** The highest number that was passed on. */
    private long highest;

    /** The highest number that was acknowledged through an {@link #id}. The client may still acknowledge that data itself. */
    private long implied;

    /** {@return the {@code ack} header of a message that is not data} */
    static String id(long messageId, long lastData) {
        return messageId + "/" + lastData;
    }

    /** {@return the acknowledgement for the link; empty if the frame covers no further data} */
    Optional<Frame> read(StompFrame ack) throws BadInputException {
        Matcher id = ID.matcher(ack.name("id"));
        if (!id.matches()) {
            long number = ack.countingNumber("id");
            return take(number) ? Optional.of(new Frame.Acknowledged(number)) : Optional.empty();
        }
        long number = Long.parseLong(id.group(1));
        if (number <= highest) {
            return Optional.empty();
        }
        highest = number;
        implied = number;
        return Optional.of(new Frame.Acknowledged(number));
    }

    /** {@return the frames of a bundle, without acknowledgements that an {@code ACK} has implied already} */
    List<Frame> withoutRepeats(List<Frame> frames) {
        List<Frame> kept = new ArrayList<>(frames.size());
        for (Frame frame : frames) {
            if (!(frame instanceof Frame.Acknowledged acknowledged) || take(acknowledged.number())) {
                kept.add(frame);
            }
        }
        return kept;
    }

    private boolean take(long number) {
        highest = Math.max(highest, number);
        return implied == 0 || number > implied;
    }
}
