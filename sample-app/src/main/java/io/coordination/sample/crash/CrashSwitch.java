package io.coordination.sample.crash;

import io.coordination.sample.instance.Instances;
import io.coordination.sample.instance.InstancesClient;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.cors.CorsUtils;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.JsonNode;

/** Halts this JVM, and decides whether a request may trigger that. */
@Component
public class CrashSwitch {

    private static final String PROPERTY = "box-office.allow-crash";

    /** The exit code of a process that was ended by kill -9. */
    private static final int KILLED_EXIT_CODE = 137;

    private static final Logger LOG = LoggerFactory.getLogger(CrashSwitch.class);

    private final Instances instances;
    private final InstancesClient client;
    private final boolean hasOwnProcess;
    private final boolean isEnabled;

    CrashSwitch(Instances instances, InstancesClient client, Environment environment) {
        this.instances = instances;
        this.client = client;
        this.hasOwnProcess = environment.matchesProfiles("one-instance");
        this.isEnabled = environment.getProperty(PROPERTY, Boolean.class, false);
    }

    /**
     * Checks that this request may crash an instance.
     *
     * @throws ResponseStatusException with the reason, if it may not
     */
    public void requireAllowed(HttpServletRequest request) {
        refusalReason(request).ifPresent(reason -> {
            throw new ResponseStatusException(HttpStatus.FORBIDDEN, reason);
        });
    }

    /** Ends the JVM as {@code kill -9} does: no rollback, {@code finally} block or shutdown hook runs. */
    public void halt() {
        LOG.warn("{} crashes now, as requested. Start it again with the same command.", instances.self());
        Runtime.getRuntime().halt(KILLED_EXIT_CODE);
    }

    /** The reason why this request must not crash an instance, or empty if it may. */
    Optional<String> refusalReason(HttpServletRequest request) {
        if (!hasOwnProcess) {
            return Optional.of("All instances share one JVM, so none would survive a crash."
                    + " Start one process for each, as sample-app/README.md shows.");
        }
        if (!isEnabled) {
            return Optional.of(
                    "Crashes are turned off at " + instances.self() + ". Start it with --" + PROPERTY + "=true.");
        }
        // A page of another site could send the request from a browser on this machine
        if (!isFromThisMachine(request) || CorsUtils.isCorsRequest(request)) {
            return Optional.of("A crash must be requested on the machine of the box office, and not by another site."
                    + " Open this page at localhost.");
        }
        List<String> unreadyInstances = findUnreadyInstances();
        return unreadyInstances.isEmpty()
                ? Optional.empty()
                : Optional.of("All instances must be ready, so that a majority survives the crash. Start "
                        + String.join(" and ", unreadyInstances) + " again: repeat the java command in the terminal.");
    }

    private List<String> findUnreadyInstances() {
        Set<String> ready = client.getFromAll("/actuator/health/readiness", JsonNode.class)
                .join()
                .keySet();
        return instances.addresses().keySet().stream()
                .filter(instance -> !ready.contains(instance))
                .toList();
    }

    private static boolean isFromThisMachine(HttpServletRequest request) {
        try {
            return InetAddress.getByName(request.getRemoteAddr()).isLoopbackAddress();
        } catch (UnknownHostException invalidAddress) {
            return false;
        }
    }
}
