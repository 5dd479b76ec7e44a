package io.coordination.sample.conversation;

import io.coordination.causal.Reception;
import io.coordination.causal.StampedMessage;
import io.coordination.causal.VectorClockManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * One instance's part in one conversation. Each conversation has its own clocks, so that they begin at zero, also after
 * an instance has restarted. An application with a single stream of messages can inject the manager instead.
 */
final class Conversation {

    private final VectorClockManager<Line> clocks;
    private final Map<Line, StampedMessage<Line>> arrived = new HashMap<>();
    private final List<Event> events = new ArrayList<>();

    Conversation(String self, List<String> instances) {
        clocks = new VectorClockManager<>(self, instances);
    }

    enum Line {
        QUESTION,
        ANSWER
    }

    enum Kind {
        SENT,
        HELD_BACK,
        DELIVERED
    }

    /**
     * Records that this instance has sent, held back or delivered a message.
     *
     * @param clock the vector clock that the message carries
     */
    record Event(Kind kind, Line line, Map<String, Long> clock) {}

    /**
     * The conversation as this instance has seen it.
     *
     * @param clock the instance's own vector clock
     */
    record View(Map<String, Long> clock, List<Event> events) {}

    synchronized StampedMessage<Line> say(Line line) {
        StampedMessage<Line> message = clocks.createMessage(line);
        record(Kind.SENT, message);
        return message;
    }

    /** Returns the lines that can now be delivered, in causal order. */
    synchronized List<Line> receive(StampedMessage<Line> message) {
        if (arrived.putIfAbsent(message.payload(), message) != null) {
            return List.of();
        }
        Reception<Line> reception = clocks.processMessage(message);
        if (reception instanceof Reception.Deliverable<Line> ready) {
            ready.messages().stream().map(arrived::get).forEach(delivered -> record(Kind.DELIVERED, delivered));
            return ready.messages();
        }
        if (!(reception instanceof Reception.Buffered)) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "The message was not accepted: " + reception);
        }
        record(Kind.HELD_BACK, message);
        return List.of();
    }

    /** Records a line that the starter has delivered. Its listeners see no clock. */
    synchronized void hear(Line line) {
        events.add(new Event(Kind.DELIVERED, line, Map.of()));
    }

    synchronized View view() {
        return new View(clocks.clock().entries(), List.copyOf(events));
    }

    private void record(Kind kind, StampedMessage<Line> message) {
        events.add(new Event(kind, message.payload(), message.clock().entries()));
    }
}
