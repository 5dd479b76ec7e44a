package io.coordination.sample.rush;

import io.coordination.annotation.WithLock;
import io.coordination.sample.instance.InstancesClient;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.Shows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.JsonNode;

/**
 * Runs a rush, which is the sample's load test: creates a show, sends concurrent buyers to all instances, and counts
 * the sold tickets.
 */
@Service
class Rush {

    private final Shows shows;
    private final InstancesClient client;
    private final Crowd crowd;
    private final RushBoard board;

    Rush(Shows shows, InstancesClient client, Crowd crowd, RushBoard board) {
        this.shows = shows;
        this.client = client;
        this.crowd = crowd;
        this.board = board;
    }

    /**
     * Concurrent rushes would distort each other's timings, so a second rush on any instance is refused immediately.
     */
    @WithLock(name = "rush", waitAtMost = "0s")
    RushResult run(RushKind kind, int buyers, int seats) {
        List<String> targets = readyInstances();
        Show show = shows.create("Rush", seats);
        board.started(new RushBoard.Running(kind, show.id()));
        try {
            RushResult result = send(kind, buyers, targets, show);
            board.add(result).ifPresent(dropped -> shows.remove(dropped.show()));
            return result;
        } finally {
            board.ended();
        }
    }

    private List<String> readyInstances() {
        var ready =
                client.getFromAll("/actuator/health/readiness", JsonNode.class).join();
        if (ready.isEmpty()) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "No instance of the box office is ready. Try again in a moment.");
        }
        return List.copyOf(ready.keySet());
    }

    private RushResult send(RushKind kind, int buyers, List<String> targets, Show show) {
        List<ContestedSeat> seats = ContestedSeat.of(show.seats(), buyers);
        Instant startedAt = Instant.now();
        long start = System.nanoTime();
        List<Attempt> attempts = crowd.send(kind, seats, targets).join();
        Duration duration = Duration.ofNanos(System.nanoTime() - start);
        Show finalShow = shows.find(show.id()).orElseThrow();
        return RushResult.of(kind, finalShow, startedAt, buyers, attempts, duration);
    }
}
