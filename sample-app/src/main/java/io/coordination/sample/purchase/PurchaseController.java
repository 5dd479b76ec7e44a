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
    private final Timelines timelines;
    private final AtomicOperationExecutor operations;
    private final OrderRepository orders;
    private final CrashSwitch crashSwitch;

    PurchaseController(
            Purchases purchases,
            Timelines timelines,
            AtomicOperationExecutor operations,
            OrderRepository orders,
            CrashSwitch crashSwitch) {
        this.purchases = purchases;
        this.timelines = timelines;
        this.operations = operations;
        this.orders = orders;
        this.crashSwitch = crashSwitch;
    }

    /**
     * The events of a purchase request so far.
     *
     * @param state the state of its latest order; null if it never got a seat
     * @param finished whether all steps and rollbacks have ended
     */
    record Timeline(@Nullable OrderState state, boolean finished, List<Timelines.Entry> entries) {}

    /**
     * A client that got no response may retry with the same key, on any instance. The Location header links to the
     * timeline.
     */
    @PostMapping("/api/seats/{id}/purchase")
    Receipt buy(
            @PathVariable long id,
            @RequestParam @NotBlank @Size(max = 60) String buyer,
            @RequestParam(defaultValue = "NONE") Fault fault,
            @RequestHeader(name = "Idempotency-Key", required = false) @Pattern(regexp = "[\\w-]{1,60}") @Nullable
                    String key,
            HttpServletRequest httpRequest,
            HttpServletResponse response) {
        if (fault == Fault.CRASH_AFTER_CHARGE) {
            crashSwitch.requireAllowed(httpRequest);
        }
        var request = new PurchaseRequest(key == null ? UUID.randomUUID().toString() : key, id, buyer, fault);
        response.setHeader(HttpHeaders.LOCATION, "/api/purchases/" + request.key());
        try {
            Receipt receipt = purchases.buy(request);
            recordResponse(request, "the seat is yours");
            return receipt;
        } catch (RuntimeException failure) {
            recordResponse(request, PurchaseExceptionHandler.message(failure));
            throw failure;
        }
    }

    @GetMapping("/api/purchases/{key}")
    ResponseEntity<Timeline> timeline(@PathVariable String key) {
        // Check this before reading the entries, so that a finished timeline is complete
        boolean isRunningLocally =
                operations.find(Purchases.OPERATION + ":" + key).isPresent();
        OrderState state =
                timelines.findLatestOrderId(key).flatMap(orders::findState).orElse(null);
        boolean finished = !isRunningLocally && state != OrderState.RESERVED && state != OrderState.PAID;
        List<Timelines.Entry> entries = timelines.entries(key);
        return entries.isEmpty()
                ? ResponseEntity.notFound().build()
                : ResponseEntity.ok(new Timeline(state, finished, entries));
    }

    /** Adds the response to the timeline. A failure is only logged, because the buyer must still get the response. */
    private void recordResponse(PurchaseRequest request, String message) {
        try {
            timelines.recordResponse(request, message);
        } catch (DataAccessException e) {
            LOG.warn("The response to the request {} is missing from its timeline.", request.key(), e);
        }
    }
}
