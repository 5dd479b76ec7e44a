package io.coordination.sample.crash;

import io.coordination.sample.instance.Instances;
import io.coordination.sample.instance.InstancesClient;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the crash button. The purchase goes to another instance, so that the instance that serves the page survives.
 */
@RestController
@RequestMapping("/api/demo/crash")
class CrashController {

    /** The request timeout, which exceeds the sum of a purchase's queue timeout and execution timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final CrashSwitch crashSwitch;
    private final Instances instances;
    private final InstancesClient client;

    CrashController(CrashSwitch crashSwitch, Instances instances, InstancesClient client) {
        this.crashSwitch = crashSwitch;
        this.instances = instances;
        this.client = client;
    }

    /**
     * The state of the button.
     *
     * @param instance the instance that would crash
     * @param refusal why the button is disabled; null if it is enabled
     */
    record ButtonState(String instance, @Nullable String refusal) {}

    @GetMapping
    ButtonState buttonState(HttpServletRequest request) {
        return new ButtonState(
                otherInstance(), crashSwitch.refusalReason(request).orElse(null));
    }

    /**
     * Responds with 502 if the other instance does not respond. If it refuses the purchase, its response is forwarded.
     */
    @PostMapping
    ResponseEntity<?> buyAndCrash(
            @RequestParam long seat, @RequestParam @NotBlank @Size(max = 60) String buyer, HttpServletRequest request) {
        crashSwitch.requireAllowed(request);
        String key = UUID.randomUUID().toString();
        URI timelineUri = URI.create("/api/purchases/" + key);
        try {
            HttpResponse<String> refusal =
                    client.send(purchaseRequest(seat, buyer, key)).join();
            return ResponseEntity.status(refusal.statusCode())
                    .location(timelineUri)
                    .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                    .body(refusal.body());
        } catch (CompletionException noResponse) {
            String detail = otherInstance() + " did not respond. If it charged your card, another instance refunds it.";
            return ResponseEntity.of(ProblemDetail.forStatusAndDetail(HttpStatus.BAD_GATEWAY, detail))
                    .location(timelineUri)
                    .build();
        }
    }

    private HttpRequest purchaseRequest(long seat, String buyer, String key) {
        String path = "/api/seats/" + seat + "/purchase?fault=CRASH_AFTER_CHARGE&buyer="
                + URLEncoder.encode(buyer, StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(instances.address(otherInstance(), path))
                .header("Idempotency-Key", key)
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
    }

    private String otherInstance() {
        return instances.addresses().keySet().stream()
                .filter(instance -> !instance.equals(instances.self()))
                .findFirst()
                .orElseThrow();
    }
}
