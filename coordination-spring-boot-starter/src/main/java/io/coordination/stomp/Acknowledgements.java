package io.coordination.stomp;

import io.coordination.channel.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a client's {@code ACK} frames for the link, which supports acknowledgements only for data and rejects
 * duplicates.
 *
 * <p>In STOMP 1.2, any {@code MESSAGE} can be acknowledged, which also acknowledges the earlier messages of its
 * subscription. The {@code ack} header of control messages and bundles therefore refers to the last data message of the
 * subscription.
 *
 * <p>Not thread-safe.
 */
final class Acknowledgements {

    private static final Pattern ACK_ID_PATTERN = Pattern.compile("[0-9]{1,18}/([0-9]{1,18})");

    /** The highest acknowledged message number that has been passed to the link. */
    private long highestAcknowledged;

    /**
     * The highest number acknowledged implicitly through an {@link #id}. The client may still acknowledge that data
     * message explicitly.
     */
    private long highestImplied;

    /** {@return the {@code ack} header for a message other than a data message} */
    static String id(long messageId, long lastDataNumber) {
        return messageId + "/" + lastDataNumber;
    }

    /** {@return the acknowledgement for the link, or empty if the frame acknowledges no new data} */
    Optional<Frame> read(StompFrame ack) throws BadInputException {
        Matcher id = ACK_ID_PATTERN.matcher(ack.requiredHeader("id"));
        if (!id.matches()) {
            long number = ack.positiveNumberHeader("id");
            return accept(number) ? Optional.of(new Frame.Acknowledged(number)) : Optional.empty();
        }
        long number = Long.parseLong(id.group(1));
        if (number <= highestAcknowledged) {
            return Optional.empty();
        }
        highestAcknowledged = number;
        highestImplied = number;
        return Optional.of(new Frame.Acknowledged(number));
    }

    /** {@return the frames of a bundle, without the acknowledgements already implied by an {@code ACK}} */
    List<Frame> filterDuplicates(List<Frame> frames) {
        List<Frame> kept = new ArrayList<>(frames.size());
        for (Frame frame : frames) {
            if (!(frame instanceof Frame.Acknowledged acknowledged) || accept(acknowledged.number())) {
                kept.add(frame);
            }
        }
        return kept;
    }

    private boolean accept(long number) {
        highestAcknowledged = Math.max(highestAcknowledged, number);
        return highestImplied == 0 || number > highestImplied;
    }
}
