package io.coordination.compatibility.description;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.Operation;
import io.coordination.state.AtomicStateManager;
import io.coordination.test.network.Ports;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts four instances of {@link BoxOffice}. Two of them belong to a member list of three, and one of these exercises
 * every feature that needs no database. The other two discover each other through a database, and one of these has the
 * {@link BackOffice}. Only the public API is used here, because this class also runs against the jars of a release.
 */
final class BoxOffices implements AutoCloseable {

    private static final Resource PRINTER = Resource.named("printer");

    private final Ports ports = new Ports(ProcessHandle.current().pid());
    private final List<String> memberArguments = Stream.of("box-a", "box-b", "box-c")
            .map(node -> "--coordination.peers.members." + node + "=ws://localhost:" + ports.next())
            .toList();
    private final SetOfDefaults defaults;
    private final ConfigurableApplicationContext idleInstance;
    private final ConfigurableApplicationContext busyInstance;
    private final ConfigurableApplicationContext otherDiscoveredInstance;
    private final ConfigurableApplicationContext discoveredInstance;
    private final List<Lease> permits;
    private final CountDownLatch closeLatch = new CountDownLatch(1);
    private final Lease printer;

    BoxOffices(SetOfDefaults defaults) throws InterruptedException {
        this.defaults = defaults;
        idleInstance = startListedInstance(
                WebApplicationType.NONE,
                "--coordination.node-id=box-b",
                "--coordination.election.groups.expiry.may-lead=false");
        busyInstance = startListedInstance(
                WebApplicationType.SERVLET,
                "--coordination.node-id=box-a",
                "--coordination.election.groups.expiry.may-lead=true");
        printer = idleInstance.getBean(DistributedLockManager.class).acquire(PRINTER);
        startDiscoveredInstance(
                        "copy-b",
                        applicationBuilder(WebApplicationType.NONE).sources(BackOffice.RemovedListeners.class))
                .close();
        otherDiscoveredInstance = startDiscoveredInstance("copy-b", applicationBuilder(WebApplicationType.NONE));
        discoveredInstance = startDiscoveredInstance(
                "copy-a", applicationBuilder(WebApplicationType.SERVLET).sources(BackOffice.class));
        // Takes all permits, because a single caller may get any of them, and their keys differ
        permits = List.of(acquirePermit(), acquirePermit());
    }

    private Lease acquirePermit() {
        return discoveredInstance
                .getBean(DistributedLockManager.class)
                .acquireAsync(
                        Resource.of("counter", "north"), LockOptions.defaults().withPermits(2))
                .join();
    }

    private ConfigurableApplicationContext startListedInstance(WebApplicationType type, String... arguments) {
        return applicationBuilder(type)
                .properties(
                        "coordination.peers.address=localhost",
                        "coordination.peers.secret=a secret for tests only",
                        "coordination.peers.workers=false",
                        "coordination.peers.fresh=true",
                        "coordination.operations.concurrency=4")
                .run(Stream.concat(memberArguments.stream(), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private ConfigurableApplicationContext startDiscoveredInstance(String node, SpringApplicationBuilder application) {
        return application.run(
                "--coordination.node-id=" + node,
                "--coordination.store=jdbc",
                "--coordination.peers.direct=false",
                "--coordination.caches.names=prices",
                "--coordination.messages.topics.shipments.publish=durable",
                "--coordination.operations.durable.retry-backoff=15m",
                "--spring.datasource.url=jdbc:h2:mem:copies" + defaults + ";DB_CLOSE_DELAY=-1");
    }

    private SpringApplicationBuilder applicationBuilder(WebApplicationType type) {
        return new SpringApplicationBuilder(BoxOffice.class)
                .web(type)
                .properties(defaults.properties)
                .properties(
                        "spring.application.name=box-office",
                        "spring.main.banner-mode=off",
                        "spring.application.version=1.0",
                        "server.port=0",
                        "server.address=localhost",
                        "management.endpoints.web.exposure.include=coordination,coordinationpage,deadletters,health,lockrelease"
                                + ",pausejob,pauselistener,retirelistener,runjob,stuckoperations",
                        // Spring Boot 4.2 turns these timers off for all observations
                        "management.metrics.observations.include-active-long-task-timer=true",
                        "management.endpoint.health.show-details=always",
                        "management.endpoint.lockrelease.access=unrestricted",
                        "management.endpoint.deadletters.access=unrestricted",
                        "management.endpoint.pausejob.access=unrestricted",
                        "management.endpoint.pauselistener.access=unrestricted",
                        "management.endpoint.retirelistener.access=unrestricted",
                        "management.endpoint.runjob.access=unrestricted",
                        "management.endpoint.stuckoperations.access=unrestricted",
                        "coordination.page.actions=true",
                        "coordination.page.slow=1s",
                        "coordination.websocket.span-instances=true");
    }

    ConfigurableApplicationContext discoveredInstance() {
        return discoveredInstance;
    }

    @SuppressWarnings("unchecked")
    ConfigurableApplicationContext startWorkload() throws InterruptedException {
        AtomicOperationExecutor operations = busyInstance.getBean(AtomicOperationExecutor.class);
        operations.submit(Operation.of("sell", context -> closeLatch.await(1, TimeUnit.HOURS))
                .withId("sell-12")
                .withKey("12")
                .withTimeout(null)
                .withLock(Resource.of("seat", "12"), LockOptions.defaults()));
        operations.submit(Operation.of("print", context -> "")
                .withTimeout(null)
                .withOptions(options -> options.withQueueTimeout(null))
                .withLock(PRINTER, LockOptions.defaults().withWaitAtMost(Duration.ofHours(1))));
        operations.submit(Operation.of("mail", context -> "")
                .withOptions(options -> options.withQueueTimeout(null))
                .dependsOn("sell-12"));
        operations.submit(Operation.of("charge", context -> {
                    context.execute(Operation.of("reserve", nested -> "").withRollback(rollback -> {}));
                    throw new IllegalStateException("The card has expired.");
                })
                .withOptions(options -> options.withRollbackAttempts(1))
                .withRollback(rollback -> {
                    throw new IllegalStateException("The bank is not responding.");
                }));

        AtomicStateManager<String, String> sale = busyInstance.getBean("sale", AtomicStateManager.class);
        sale.fire("close");
        sale.fire("open");

        busyInstance.getBean(CrossInstanceSynchronizer.class).publish("sold", "12");
        return busyInstance;
    }

    @Override
    public void close() {
        printer.close();
        permits.forEach(Lease::close);
        discoveredInstance.getBean(BackOffice.Clerk.class).stopArchiving();
        closeLatch.countDown();
        busyInstance.close();
        idleInstance.close();
        discoveredInstance.close();
        otherDiscoveredInstance.close();
    }
}
