package io.coordination.sample.rush;

import io.coordination.sample.instance.InstancesClient;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class RushController {

    private final Rush rushService;
    private final RushBoard board;
    private final InstancesClient client;

    RushController(Rush rushService, RushBoard board, InstancesClient client) {
        this.rushService = rushService;
        this.board = board;
        this.client = client;
    }

    /** Runs a rush (load test), and responds when it has ended. */
    @PostMapping("/api/rush")
    RushResult run(
            @RequestParam boolean locked,
            @RequestParam(defaultValue = "64") @Min(1) @Max(500) int buyers,
            @RequestParam(defaultValue = "72") @Min(1) @Max(500) int seats) {
        return rushService.run(locked ? RushKind.WITH_LOCK : RushKind.WITHOUT_LOCK, buyers, seats);
    }

    /** Merges the rushes of all instances, so that every page shows a rush no matter which instance runs it. */
    @GetMapping("/api/rushes")
    CompletableFuture<RushBoard.Snapshot> rushes() {
        return client.getFromAll("/api/rushes/local", RushBoard.Snapshot.class)
                .thenApply(boards -> RushBoard.Snapshot.of(boards.values()));
    }

    @GetMapping("/api/rushes/local")
    RushBoard.Snapshot localRushes() {
        return board.snapshot();
    }
}
