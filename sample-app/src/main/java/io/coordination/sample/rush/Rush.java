package io.coordination.sample.rush;

import io.coordination.annotation.WithLock;
import io.coordination.sample.instance.InstancesClient;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.ShowRepository;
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

    private final ShowRepository shows;
    private final InstancesClient client;
    private final BuyerSimulator buyerSimulator;
    private final RushBoard board;

    Rush(ShowRepository shows, InstancesClient client, BuyerSimulator buyerSimulator, RushBoard board) {
        this.shows = shows;
        this.client = client;
        this.buyerSimulator = buyerSimulator;
        this.board = board;
    }

    /**
     * Concurrent rushes would distort each other's timings, so a second rush on any instance is refused immediately.
     */
    @WithLock(name = "rush", waitAtMost = "0s")
    RushResult run(RushKind kind, int buyers, int seats) {
        List<String> targets = findReadyInstances();
        Show show = shows.create("Rush", seats);
        board.markStarted(new RushBoard.RunningRush(kind, show.id()));
        try {
            RushResult result = sendBuyers(kind, buyers, targets, show);
            board.add(result).ifPresent(evicted -> shows.remove(evicted.show()));
            return result;
        } finally {
            board.markEnded();
        }
    }

    private List<String> findReadyInstances() {
        var ready =
                client.getFromAll("/actuator/health/readiness", JsonNode.class).join();
        if (ready.isEmpty()) {
            throw new ResponseStatusException(
                    HttpStatus.SERVICE_UNAVAILABLE, "No instance of the box office is ready. Try again in a moment.");
        }
        return List.copyOf(ready.keySet());
    }

    private RushResult sendBuyers(RushKind kind, int buyers, List<String> targets, Show show) {
        List<ContestedSeat> seats = ContestedSeat.of(show.seats(), buyers);
        Instant startedAt = Instant.now();
        long start = System.nanoTime();
        List<Attempt> attempts = buyerSimulator.send(kind, seats, targets).join();
        Duration duration = Duration.ofNanos(System.nanoTime() - start);
        Show finalShow = shows.find(show.id()).orElseThrow();
        return RushResult.of(kind, finalShow, startedAt, buyers, attempts, duration);
    }
}
