package io.coordination.sample.news;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.coordination.annotation.CausalListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/**
 * The latest news items from all instances, in the order in which this instance received them. A restart clears them.
 */
@Component
class NewsBoard {

    private static final int MAX_LINES = 100;

    private final Deque<SeatNews> news = new ArrayDeque<>();

    /**
     * One line on the board.
     *
     * @param latest whether this is the most recent line for its seat
     */
    record Line(@JsonUnwrapped SeatNews news, boolean latest) {}

    @CausalListener(topic = "seats")
    synchronized void add(SeatNews received) {
        news.addLast(received);
        if (news.size() > MAX_LINES) {
            news.removeFirst();
        }
    }

    synchronized List<Line> lines() {
        Map<Long, SeatNews> latest = new HashMap<>();
        news.forEach(item -> latest.merge(item.seatId(), item, NewsBoard::mostRecent));
        return news.stream()
                .map(item -> new Line(item, item.equals(latest.get(item.seatId()))))
                .toList();
    }

    /**
     * Messages arrive in causal order, so the reservation of a purchase always arrives before its sale. But two
     * purchases of one seat on different instances can arrive in either order. The larger fencing token identifies the
     * later purchase.
     */
    private static SeatNews mostRecent(SeatNews previous, SeatNews received) {
        return received.token() >= previous.token() ? received : previous;
    }
}
