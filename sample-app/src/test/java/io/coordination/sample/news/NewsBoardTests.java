package io.coordination.sample.news;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.news.SeatNews.Change;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class NewsBoardTests {

    private final NewsBoard board = new NewsBoard();

    @Test
    void keepsLast100LinesInArrivalOrder() {
        LongStream.rangeClosed(1, 101).forEach(seat -> board.add(news(seat, Change.RESERVED, 1)));

        assertThat(board.lines())
                .extracting(line -> line.news().seatId())
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(2, 101).boxed().toList());
    }

    @Test
    void onlyLastChangeOfPurchaseIsMarkedLatest() {
        board.add(news(1, Change.RESERVED, 7));
        board.add(news(1, Change.SOLD, 7));

        assertThat(board.lines()).extracting(NewsBoard.Line::latest).containsExactly(false, true);
    }

    @Test
    void largerTokenWinsOverArrivalOrder() {
        board.add(news(1, Change.RESERVED, 8));
        board.add(news(1, Change.RESERVED, 7));
        board.add(news(1, Change.FREE_AGAIN, 7));

        assertThat(board.lines()).extracting(NewsBoard.Line::latest).containsExactly(true, false, false);
    }

    private static SeatNews news(long seat, Change change, long token) {
        return new SeatNews(seat, "A" + seat, change, "purchase " + token, "box-a", token);
    }
}
