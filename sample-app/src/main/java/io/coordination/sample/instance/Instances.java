package io.coordination.sample.instance;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The instances of the box office.
 *
 * @param self the name of this instance
 * @param addresses the base URL of each instance, by name
 * @param timeout the timeout of requests to other instances
 */
@ConfigurationProperties("box-office")
public record Instances(
        @DefaultValue("") String self,
        @DefaultValue Map<String, URI> addresses,
        @DefaultValue("2s") Duration timeout) {

    public Instances {
        addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
        if (!addresses.containsKey(self)) {
            throw new IllegalArgumentException("There is no instance \"" + self + "\". The name must be one of "
                    + addresses.keySet() + ". Start it with --box=... and one of these names,"
                    + " or add its address to box-office.addresses.");
        }
    }

    /** The URL of this path and query on the given instance. */
    public URI address(String instance, String pathAndQuery) {
        URI address = addresses.get(instance);
        if (address == null) {
            throw new IllegalArgumentException("There is no instance \"" + instance + "\" of the box office.");
        }
        return URI.create(address + pathAndQuery);
    }
}
