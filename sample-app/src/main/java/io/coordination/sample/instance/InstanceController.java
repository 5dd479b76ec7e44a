package io.coordination.sample.instance;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Serves the address and the Actuator report of each instance to the page. */
@RestController
class InstanceController {

    private final Instances instances;
    private final InstancesClient client;

    InstanceController(Instances instances, InstancesClient client) {
        this.instances = instances;
        this.client = client;
    }

    /**
     * The status of one instance, as shown on the page.
     *
     * @param self whether it is the instance that serves this request
     * @param ready whether its readiness probe succeeds
     * @param report the response of its {@code actuator/coordination} endpoint; null if it does not respond
     */
    record InstanceView(
            String name,
            URI address,
            boolean self,
            boolean ready,
            @Nullable JsonNode report) {}

    @GetMapping("/api/instances")
    CompletableFuture<List<InstanceView>> list() {
        var reports = client.getFromAll("/actuator/coordination?limit=24", JsonNode.class);
        var ready = client.getFromAll("/actuator/health/readiness", JsonNode.class);
        return reports.thenCombine(ready, this::toViews);
    }

    private List<InstanceView> toViews(Map<String, JsonNode> reports, Map<String, JsonNode> ready) {
        return instances.addresses().entrySet().stream()
                .map(entry -> new InstanceView(
                        entry.getKey(),
                        entry.getValue(),
                        entry.getKey().equals(instances.self()),
                        ready.containsKey(entry.getKey()),
                        reports.get(entry.getKey())))
                .toList();
    }
}
