package io.coordination.sample.purchase;

import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.sample.crash.CrashSwitch;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PurchaseController {

    private static final Logger LOG = LoggerFactory.getLogger(PurchaseController.class);

    private final Purchases purchases;
    private final Stories stories;
    private final AtomicOperationExecutor operations;
    private final OrderBook orders;
    private final CrashSwitch crash;

    PurchaseController(
            Purchases purchases,
            Stories stories,
            AtomicOperationExecutor operations,
            OrderBook orders,
            CrashSwitch crash) {
        this.purchases = purchases;
        this.stories = stories;
        this.operations = operations;
        this.orders = orders;
        this.crash = crash;
    }

    /**
     * The events of a purchase request so far.
     *
     * @param state of its latest order; null if it never got a seat
     * @param over whether no step and no rollback is still to come
     */
    record Story(@Nullable OrderState state, boolean over, List<Stories.Entry> entries) {}

    /** A client that got no answer may repeat the request with the same key, at any instance. The location leads to the story. */
    @PostMapping("/api/seats/{id}/purchase")
    Receipt buy(
            @PathVariable long id,
            @RequestParam @NotBlank @Size(max = 60) String buyer,
            @RequestParam(defaultValue = "NONE") Trouble trouble,
            @RequestHeader(name = "Idempotency-Key", required = false) @Pattern(regexp = "[\\w-]{1,60}") @Nullable
                    String key,
            HttpServletRequest http,
            HttpServletResponse response) {
        if (trouble == Trouble.CRASH_AFTER_CHARGE) {
            crash.requireAllowed(http);
        }
        var request = new PurchaseRequest(key == null ? UUID.randomUUID().toString() : key, id, buyer, trouble);
        response.setHeader(HttpHeaders.LOCATION, "/api/purchases/" + request.key());
        try {
            Receipt receipt = purchases.buy(request);
            recordAnswer(request, "the seat is yours");
            return receipt;
        } catch (RuntimeException failure) {
            recordAnswer(request, PurchaseProblems.words(failure));
            throw failure;
        }
    }

    @GetMapping("/api/purchases/{key}")
    ResponseEntity<Story> story(@PathVariable String key) {
        // Read before the entries, so that a story that is over has all of them
        boolean runsHere = operations.find(Purchases.OPERATION + ":" + key).isPresent();
        OrderState state = stories.latestOrder(key).flatMap(orders::state).orElse(null);
        boolean over = !runsHere && state != OrderState.RESERVED && state != OrderState.PAID;
        List<Stories.Entry> entries = stories.entries(key);
        return entries.isEmpty()
                ? ResponseEntity.notFound().build()
                : ResponseEntity.ok(new Story(state, over, entries));
    }

    /** The buyer must get the answer even if it cannot be recorded. */
    private void recordAnswer(PurchaseRequest request, String answer) {
        try {
            stories.told(request, answer);
        } catch (DataAccessException e) {
            LOG.warn("The answer to the request {} is missing from its story.", request.key(), e);
        }
    }
}
