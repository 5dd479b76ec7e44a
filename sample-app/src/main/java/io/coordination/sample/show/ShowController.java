package io.coordination.sample.show;

import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/shows")
class ShowController {

    private final ShowRepository shows;
    private final EveningShow eveningShow;

    ShowController(ShowRepository shows, EveningShow eveningShow) {
        this.shows = shows;
        this.eveningShow = eveningShow;
    }

    @GetMapping("/evening")
    Show evening() {
        return eveningShow.current();
    }

    @GetMapping("/{id}")
    ResponseEntity<Show> show(@PathVariable long id) {
        return ResponseEntity.of(shows.find(id));
    }
}
