package io.coordination.compatibility.description;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Describes what an application can configure, replace and observe with the version of the starter that is on the class
 * path.
 */
final class Description {

    private final ConfigurableApplicationContext busyInstance;
    private final ConfigurableApplicationContext discoveredInstance;
    private final Endpoints endpoints;
    private final SortedSet<Fact> constantFacts;

    Description(BoxOffices instances) throws InterruptedException {
        this.busyInstance = instances.startWorkload();
        this.discoveredInstance = instances.discoveredInstance();
        this.endpoints = new Endpoints(busyInstance);
        this.constantFacts = Stream.of(
                        Properties.facts(),
                        Defaults.facts(),
                        Defaults.boundIn(discoveredInstance),
                        Beans.facts(),
                        Beans.injectableIn(busyInstance),
                        Beans.injectableIn(discoveredInstance),
                        BackOfficeWorkload.run(discoveredInstance).stream())
                .flatMap(facts -> facts)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    List<Meter.Id> meters() {
        return Stream.of(busyInstance, discoveredInstance)
                .flatMap(context -> context.getBean(MeterRegistry.class).getMeters().stream())
                .map(Meter::getId)
                .filter(meter -> meter.getName().startsWith("coordination."))
                .toList();
    }

    /** Returns the current {@link Fact facts}. More of them appear while the application runs. */
    SortedSet<Fact> facts() throws InterruptedException {
        return Stream.of(
                        constantFacts.stream(),
                        endpoints.facts(),
                        endpoints.actions(),
                        new Endpoints(discoveredInstance).facts(),
                        Meters.facts(meters()),
                        busyInstance.getBean(Signals.class).facts(),
                        discoveredInstance.getBean(Signals.class).facts())
                .flatMap(facts -> facts)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
