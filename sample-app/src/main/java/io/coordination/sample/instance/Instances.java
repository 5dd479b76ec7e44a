package io.coordination.sample.instance;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The instances of the box office.
 *
 * @param self the name of this instance
 * @param addresses the base URL of each instance, by name
 * @param timeout the timeout of requests to other instances. Their Actuator reports wait for up to 2 s for a store that
 *     does not respond, so it must be longer than that.
 */
@ConfigurationProperties("box-office")
public record Instances(
        @DefaultValue("") String self,
        @DefaultValue Map<String, URI> addresses,
        @DefaultValue("3s") Duration timeout) {

    public Instances {
        addresses = Collections.unmodifiableMap(new TreeMap<>(addresses));
        if (!addresses.containsKey(self)) {
            throw new IllegalArgumentException("There is no instance \"" + self + "\". The name must be one of "
                    + addresses.keySet() + ". Start it with --box=... and one of these names,"
                    + " or add its address to box-office.addresses.");
        }
    }

    /** The names of all instances except this one. */
    public List<String> others() {
        return addresses.keySet().stream().filter(name -> !name.equals(self)).toList();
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
