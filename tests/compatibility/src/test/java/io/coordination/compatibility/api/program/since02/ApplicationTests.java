package io.coordination.compatibility.api.program.since02;

import static io.coordination.compatibility.api.program.since02.Shop.awaitWithTimeout;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.KeptDeadLetters;
import io.coordination.causal.Publishing;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.DeadLettersEndpoint;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.actuate.PeerReport;
import io.coordination.spring.autoconfigure.CoordinationDiscoveryAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationPageAutoConfiguration;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationWebSocketAutoConfiguration;
import io.coordination.spring.autoconfigure.DeadLettersEndpointAutoConfiguration;
import io.coordination.spring.autoconfigure.JdbcOutboxAutoConfiguration;
import io.coordination.spring.autoconfigure.MessageProperties;
import io.coordination.spring.metrics.LockMeters;
import io.coordination.spring.metrics.MessageMeters;
import io.coordination.spring.metrics.MetersBinding;
import io.coordination.spring.metrics.OperationMeters;
import io.coordination.spring.metrics.StateMeters;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.coordination.spring.page.OpenTransactions;
import io.coordination.spring.page.PageSettings;
import io.coordination.spring.page.Timeline;
import io.coordination.spring.websocket.SpanningBroker;
import io.coordination.spring.websocket.SpanningUserRegistry;
import io.coordination.test.InMemoryNetwork;
import io.coordination.test.VirtualTime;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.support.ExecutorSubscribableChannel;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;
import tools.jackson.databind.json.JsonMapper;

/** Uses the API as an application that reads its settings and calls the beans behind the endpoints. */
@Shop.Open
class ApplicationTests {

    private static final Operator OPERATOR = new Operator("night shift");

    @Autowired
    ApplicationContext beans;

    @Test
    void everySettingCanBeRead() {
        CoordinationProperties properties = beans.getBean(CoordinationProperties.class);
        CoordinationProperties.Jdbc jdbc = properties.jdbc();
        CoordinationProperties.Peers peers = properties.peers();
        PageSettings page = properties.page();

        assertThat(properties)
                .isEqualTo(new CoordinationProperties(
                        properties.nodeId(),
                        properties.store(),
                        new CoordinationProperties.Peers(
                                peers.enabled(),
                                peers.members(),
                                peers.role(),
                                peers.workers(),
                                peers.cluster(),
                                peers.port(),
                                peers.address(),
                                peers.ssl(),
                                peers.previousMembers(),
                                peers.fresh(),
                                peers.secret(),
                                peers.grant(),
                                peers.dataDirectory(),
                                peers.maxClockDifference(),
                                peers.advertise(),
                                peers.direct()),
                        properties.locks(),
                        properties.operations(),
                        properties.messages(),
                        properties.election(),
                        new CoordinationProperties.Jdbc(
                                jdbc.dataSource(),
                                jdbc.lockTable(),
                                jdbc.fenceTable(),
                                jdbc.inboxTable(),
                                jdbc.stateTable(),
                                jdbc.initializeSchema(),
                                jdbc.application(),
                                jdbc.outboxTable(),
                                jdbc.mailboxTable()),
                        properties.redis(),
                        new CoordinationProperties.Websocket(
                                properties.websocket().spanInstances()),
                        properties.sideBySide(),
                        new PageSettings(page.actions(), page.hideData(), page.slow())));
        assertThat(jdbc.application()).isEqualTo("shop");
        assertThat(page.slow()).isEqualTo(PageSettings.DEFAULTS.slow());
        assertThat(properties.messages().topics().get("sales").publish()).isEqualTo(Publishing.DURABLE);
        assertThat(properties.messages().topics().get("sales"))
                .isEqualTo(new MessageProperties.Topic(null, null, null, null, null, Publishing.DURABLE));
    }

    /**
     * Applications reference these classes to exclude them, or to order their own configuration before or after them.
     */
    @Test
    void autoConfigurationsCanBeReferenced() {
        assertThat(List.of(
                        new CoordinationDiscoveryAutoConfiguration(),
                        new CoordinationPageAutoConfiguration(),
                        new CoordinationWebSocketAutoConfiguration(),
                        new DeadLettersEndpointAutoConfiguration(),
                        new JdbcOutboxAutoConfiguration()))
                .extracting(configuration -> configuration.getClass().getName())
                .isSubsetOf(ImportCandidates.load(AutoConfiguration.class, null).getCandidates());
    }

    @Test
    void operatorRedeliversDeadLetter() {
        List<Object> audit = new ArrayList<>();
        KeptDeadLetters keptDeadLetters = beans.getBean(KeptDeadLetters.class);
        beans.getBean(CrossInstanceSynchronizer.class).publish("orders", "17");
        awaitWithTimeout().until(() -> keptDeadLetters.letters().size() == 1);

        DeadLettersEndpoint.GivenAgain result =
                new DeadLettersEndpoint(keptDeadLetters, audit::add).giveAgain("shipping", null, OPERATOR);
        Operator.of(OPERATOR).audit(audit::add, "SHIFT_ENDED", Map.of());

        assertThat(result).isEqualTo(new DeadLettersEndpoint.GivenAgain(1, result.outcome()));
        assertThat(result.given()).isOne();
        awaitWithTimeout()
                .untilAsserted(
                        () -> assertThat(beans.getBean(Shop.class).attempts).containsExactly("17", "17"));
        assertThat(audit).extracting("auditEvent.principal").containsExactly(OPERATOR.name(), OPERATOR.name());
    }

    @Test
    void pageShowsInstanceAndIgnoresWrongActionToken() throws InterruptedException {
        DistributedLockManager locks = beans.getBean(DistributedLockManager.class);
        PageSettings settings = beans.getBean(CoordinationProperties.class).page();
        CoordinationPageEndpoint page = new CoordinationPageEndpoint(
                "shop-a", settings, beans, null, new Timeline(settings, new SystemTimeSource()));

        try (Lease lease = locks.acquire(Resource.named("stocktaking"))) {
            assertThat(JsonMapper.shared().writeValueAsString(page.overview("stock")))
                    .contains("shop-a", "stocktaking");
            assertThat(page.act("release", "shop-a", "stocktaking", "another token", OPERATOR))
                    .containsKey("outcome");
            assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        }
        assertThat(page.page()).contains("<html");
    }

    @Test
    void pageListensToTransactionManagers() {
        JdbcTransactionManager manager = new JdbcTransactionManager(beans.getBean(DataSource.class));

        new OpenTransactions().postProcessAfterInitialization(manager, "transactionManager");

        assertThat(manager.getTransactionExecutionListeners()).hasSize(1);
    }

    @Test
    void metersAreBoundForCustomExecutorName() {
        MeterRegistry registry = new SimpleMeterRegistry();
        DefaultListableBeanFactory custom = new DefaultListableBeanFactory();
        List.of(
                        registry,
                        new LockMeters(),
                        new OperationMeters("imports"),
                        new StateMeters(() -> ObservationRegistry.NOOP),
                        new MessageMeters(),
                        beans.getBean(AtomicOperationExecutor.class))
                .forEach(bean -> custom.registerSingleton(bean.getClass().getName(), bean));

        new MetersBinding(custom, "imports", List.of()).afterSingletonsInstantiated();

        assertThat(registry.find("coordination.operation.running")
                        .tag("executor", "imports")
                        .gauges())
                .hasSize(1);
    }

    @Test
    void spanningBrokerInterceptsTheBrokerChannel() {
        VirtualTime time = new VirtualTime();
        InMemoryNetwork network = new InMemoryNetwork(time, time, Duration.ofMillis(1), 1_000_000_000);
        ExecutorSubscribableChannel brokerChannel = new ExecutorSubscribableChannel();
        DefaultSimpUserRegistry local = new DefaultSimpUserRegistry();
        SpanningBroker custom = new SpanningBroker(
                new SimpleBrokerMessageHandler(
                        new ExecutorSubscribableChannel(), new ExecutorSubscribableChannel(), brokerChannel, List.of()),
                new SpanningUserRegistry(local, local),
                new PeerChannelBuilder(new ProcessId("one", 1), network.transport("one"), time, time)
                        .discovering(() -> {})
                        .build());

        custom.start(time, time);

        assertThat(brokerChannel.getInterceptors()).containsExactly(custom);
        SpanningBroker.Counts counts =
                beans.getBean(SpanningBroker.BEAN_NAME, SpanningBroker.class).counts();
        assertThat(List.of(counts.sent(), counts.received(), counts.dropped(), counts.refusedSubscriptions()))
                .containsOnly(0L);
        assertThat(custom.counts()).isEqualTo(new SpanningBroker.Counts(0, 0, 0, 0));
    }

    @Test
    void leaderPausesAndRestarts() {
        InstanceCoordinator coordinator = beans.getBean(InstanceCoordinator.class);
        awaitWithTimeout().until(() -> coordinator.isLeader("expiry"));

        assertThat(coordinator.pause()).succeedsWithin(Shop.TIMEOUT);

        assertThat(coordinator.isLeader("expiry")).isFalse();
        coordinator.start();
    }

    @Test
    void memberRowShowsHowInstanceIsLinked() {
        PeerReport.MemberRow row =
                new PeerReport.MemberRow("shop-b", "shop-b/1", "up", null, null, null, null, null, "store", "no port");

        assertThat(List.of(row.way(), row.detour())).containsExactly("store", "no port");
    }
}
