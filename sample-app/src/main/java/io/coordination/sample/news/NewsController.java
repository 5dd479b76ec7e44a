package io.coordination.sample.news;

import java.util.List;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class NewsController {

    private final NewsBoard board;

    NewsController(NewsBoard board) {
        this.board = board;
    }

    /** The news that this instance has received, oldest first. */
    @GetMapping("/api/news")
    List<NewsBoard.Line> news() {
        return board.lines();
    }
}
