package io.coordination.spring.autoconfigure;

import static io.coordination.spring.autoconfigure.ConfiguredApplications.application;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.boundProperties;
import static io.coordination.spring.autoconfigure.ConfiguredApplications.startupFailure;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.coordination.annotation.WithLock;
import io.coordination.election.InstanceCoordinator;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.lock.LockOptions;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.internal.properties.NamedSection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class EnvironmentVariablesTests {

    private static final String LOCKS_PREFIX = "COORDINATION_LOCKS_NAMES_";
    private static final String MEMBERS_PREFIX = "COORDINATION_PEERS_MEMBERS_";
    private static final String SECRET_VARIABLE = "COORDINATION_PEERS_SECRET=a secret for tests only";

    private final RecordingStore store = new RecordingStore();

    @ParameterizedTest
    @CsvSource({
        "send-invoices,SEND_INVOICES",
        "send-invoices,SENDINVOICES",
        "send-invoices,SEND-INVOICES",
        "send_invoices,SEND_INVOICES",
        "sendInvoices,SEND_INVOICES",
        "Billing.sendInvoices,BILLING_SEND_INVOICES",
        "order:ship,ORDER_SHIP",
        "export-2024-v2,EXPORT_2024_V2",
        "7,7",
        "Größe-1,GRÖSSE_1",
        "renew-lease,RENEW_LEASE",
        "seat,SEAT"
    })
    void variableOverridesLeaseFromAnnotationCodeAndFile(String name, String spelling) {
        String variable = LOCKS_PREFIX + spelling + "_LEASE=77s";
        String yaml = "coordination.locks.names: {\"[" + name + "]\": {lease: 5s, maximum-hold: 3m}}";

        withStore(application("lock: '" + name + "'", variable))
                .withBean(Invoices.class)
                .run(applicationContext ->
                        applicationContext.getBean(Invoices.class).send());
        assertThat(store.leases.remove(name)).hasSeconds(77);

        withStore(application("", variable)).run(applicationContext -> {
            applicationContext.getBean(DistributedLockManager.class).run(Resource.of(name, "7"), lease -> {});
            applicationContext.getBean(DistributedLockManager.class).run(Resource.named("other"), lease -> {});
        });
        assertThat(store.leases.remove(name)).hasSeconds(77);
        assertThat(store.leases.remove("other")).hasSeconds(10);

        assertThat(optionsOf(application(yaml, variable), name))
                .extracting(LockOptions::lease, LockOptions::maximumHold)
                .containsExactly(ofSeconds(77), ofSeconds(180));
    }

    @Test
    void differentlySpelledVariablesMergeIntoFileEntry() {
        var application = application(
                "coordination.locks.names.send-invoices: {lease: 5s, wait-at-most: 1s, renew: false}",
                LOCKS_PREFIX + "SEND_INVOICES_WAIT_AT_MOST=7s",
                LOCKS_PREFIX + "SENDINVOICES_MAXIMUMHOLD=8s",
                LOCKS_PREFIX + "SEND_INVOICES_MINIMUM_HOLD=2 s",
                LOCKS_PREFIX + "SEND_INVOICES_PERMITS=3");

        assertThat(optionsOf(application, "send-invoices"))
                .isEqualTo(LockOptions.defaults()
                        .withLease(ofSeconds(5))
                        .withRenew(false)
                        .withWaitAtMost(ofSeconds(7))
                        .withMaximumHold(ofSeconds(8))
                        .withMinimumHold(ofSeconds(2))
                        .withPermits(3)
                        .withFenced(true));
        assertThat(optionsOf(application, "sendInvoices"))
                .isEqualTo(LockOptions.defaults().withLease(ofSeconds(10)).withFenced(true));
    }

    @Test
    void commandLineOverridesVariable() {
        var application = application(
                        "", LOCKS_PREFIX + "SEND_INVOICES_LEASE=7s", LOCKS_PREFIX + "SEND_INVOICES_WAITATMOST=8s")
                .withPropertyValues("coordination.locks.names.send-invoices.lease=9s");

        assertThat(optionsOf(application, "send-invoices"))
                .extracting(LockOptions::lease, LockOptions::waitAtMost)
                .containsExactly(ofSeconds(9), ofSeconds(8));
    }

    @Test
    void variableWithDotsMatchesExactName() {
        var application = application("", "coordination.locks.names.sendInvoices.lease=7s");

        assertThat(optionsOf(application, "sendInvoices").lease()).hasSeconds(7);
        assertThat(optionsOf(application, "send-invoices").lease()).hasSeconds(10);
    }

    @Test
    void allInvalidVariablesAreReported() {
        var application = application(
                "coordination.locks.names: {\"[order.ship]\": {lease: 5s}, order-ship: {lease: 6s}}",
                LOCKS_PREFIX + "ORDER_SHIP_LEASE=7s",
                LOCKS_PREFIX + "SEND_INVOICES_LEASE_TIME=7s",
                LOCKS_PREFIX + "LEASE=7s",
                LOCKS_PREFIX + "SEAT_MAP_LEASE=7s",
                LOCKS_PREFIX + "SEATMAP_LEASE=8s",
                LOCKS_PREFIX + "SEAT_MAP_WAIT_AT_MOST=soon",
                LOCKS_PREFIX + "SEAT_MAP_PERMITS=0");

        assertThat(startupFailure(application))
                .contains(LOCKS_PREFIX + "ORDER_SHIP_LEASE matches several names: [order-ship, order.ship]")
                .contains(
                        LOCKS_PREFIX + "SEND_INVOICES_LEASE_TIME must end with a name and one of LEASE, WAIT_AT_MOST, ")
                .contains(LOCKS_PREFIX + "LEASE must end with a name")
                .contains(LOCKS_PREFIX + "SEAT_MAP_LEASE conflicts with the value of " + LOCKS_PREFIX + "SEATMAP_LEASE")
                .contains("\"soon\" is not a duration", LOCKS_PREFIX + "SEAT_MAP_WAIT_AT_MOST")
                .contains("locks.names[seatmap].permits");
    }

    @Test
    void ambiguousVariableIsRejectedUnlessFileNamesTheLock() {
        String variable = LOCKS_PREFIX + "SEND_INVOICES_LEASE=77s";
        var ambiguous = application("lock: send-invoices", variable);
        var named = application("{lock: send-invoices, coordination.locks.names.sendInvoices: }", variable);

        assertThat(startupFailure(ambiguous.withBean(Invoices.class).withBean(Reminders.class)))
                .contains(LOCKS_PREFIX + "SEND_INVOICES_LEASE matches several names: [send-invoices, sendInvoices]");
        withStore(named).withBean(Invoices.class).withBean(Reminders.class).run(applicationContext -> {
            applicationContext.getBean(Invoices.class).send();
            applicationContext.getBean(Reminders.class).send();
        });
        assertThat(store.leases)
                .containsOnly(entry("send-invoices", ofSeconds(9)), entry("sendInvoices", ofSeconds(77)));
    }

    @Test
    void variableUsedInPlaceholderMayHaveAnyName() {
        var application = application(
                "coordination.locks.names.seat.lease: ${" + LOCKS_PREFIX + "SEAT_TTL}", LOCKS_PREFIX + "SEAT_TTL=7s");

        assertThat(optionsOf(application, "seat").lease()).hasSeconds(7);
    }

    @Test
    void variablesOverrideAndDeclareGroups() {
        application(
                        "coordination.election.groups.nightlyJobs: {lease: 20s, priority: 1}",
                        "COORDINATION_ELECTION_GROUPS_NIGHTLY_JOBS_PRIORITY=7",
                        "COORDINATION_ELECTION_GROUPS_CLEAN_UP_MAY_LEAD=false",
                        "COORDINATION_ELECTION_GROUPS_EXPIRY_STOPWITHIN=5s")
                .withConfiguration(AutoConfigurations.of(CoordinationElectionAutoConfiguration.class))
                .run(applicationContext -> {
                    InstanceCoordinator coordinator = applicationContext.getBean(InstanceCoordinator.class);
                    assertThat(coordinator.groups()).hasSize(3);
                    assertThat(coordinator.status("nightlyJobs").settings().priority())
                            .isEqualTo(7);
                    assertThat(coordinator.status("nightlyJobs").settings().lease())
                            .hasSeconds(20);
                    assertThat(coordinator.status("clean-up").settings().mayLead())
                            .isFalse();
                    assertThat(coordinator.status("expiry").settings().stopWithin())
                            .hasSeconds(5);
                });
    }

    @Test
    void variablesOverrideMemberAddresses() {
        var application = application(
                "coordination: {node-id: box-a, peers.members: {box-a: 'ws://a:1', box-b: 'ws://b:1', box-2: 'ws://c:1'}}",
                SECRET_VARIABLE,
                MEMBERS_PREFIX + "BOX_A=ws://a:2",
                MEMBERS_PREFIX + "BOX2=ws://c:2");

        assertThat(boundProperties(application).peers().members())
                .containsOnly(entry("box-a", "ws://a:2"), entry("box-b", "ws://b:1"), entry("box-2", "ws://c:2"));
    }

    @Test
    void membersDefinedOnlyByVariablesUseDots() {
        String[] variables = {
            SECRET_VARIABLE,
            MEMBERS_PREFIX + "10_0_1_11=ws://a:1",
            MEMBERS_PREFIX + "10_0_11_1=ws://b:1",
            MEMBERS_PREFIX + "BOX_C=ws://c:1"
        };

        assertThat(boundProperties(application("coordination.node-id: box.c", variables))
                        .peers()
                        .members())
                .containsOnlyKeys("10.0.1.11", "10.0.11.1", "box.c");
        assertThat(startupFailure(application("coordination.node-id: box-c", variables)))
                .contains(
                        "\"box-c\" is not a key",
                        "This node id cannot be expressed in the name of an environment variable");
    }

    @Test
    void otherPropertiesFollowSpringBootBindingRules() {
        CoordinationProperties properties = boundProperties(application(
                "",
                "COORDINATION_LOCKS_WAIT_AT_MOST=7s",
                "COORDINATION_LOCKS_MAXIMUMHOLD=8s",
                "COORDINATION_PEERS_PREVIOUS_MEMBERS_0=box-a"));

        assertThat(properties.locks().waitAtMost()).hasSeconds(7);
        assertThat(properties.locks().maximumHold()).hasSeconds(8);
        assertThat(properties.peers().previousMembers()).containsExactly("box-a");
    }

    @Test
    void kubernetesServiceVariablesAreIgnored(CapturedOutput output) {
        List<String> variables = new ArrayList<>();
        for (String service : List.of(
                "", "_X", "_PEERS", "_REDIS", "_STORE", "_NODE_ID", "_LOCKS_LEASE", "_LOCKS_NAMES", "_PEERS_MEMBERS")) {
            for (String suffix : List.of(
                    "_SERVICE_HOST=10.3.2.1",
                    "_SERVICE_PORT=80",
                    "_SERVICE_PORT_HTTP=80",
                    "_PORT=tcp://10.3.2.1:80",
                    "_PORT_80_TCP=tcp://10.3.2.1:80",
                    "_PORT_80_TCP_PROTO=tcp",
                    "_PORT_80_TCP_PORT=80",
                    "_PORT_80_TCP_ADDR=10.3.2.1")) {
                variables.add("COORDINATION" + service + suffix);
            }
        }

        assertThat(boundProperties(application("", variables.toArray(String[]::new))))
                .isEqualTo(boundProperties(application("")));
        assertThat(output).doesNotContain("is ignored because there is no such property");
    }

    @Test
    void everyMapPropertyIsANamedSection() {
        assertThat(new ConfigurationMetadata()
                        .propertiesWithMapsExpanded().keySet().stream()
                                .filter(name -> name.contains(".<name>."))
                                .map(name -> name.substring(0, name.indexOf(".<name>"))))
                .isNotEmpty()
                .isSubsetOf(Arrays.stream(NamedSection.values())
                        .map(section -> section.prefix().toString())
                        .toList());
    }

    private ApplicationContextRunner withStore(ApplicationContextRunner application) {
        return application.withBean(LeaseStore.class, () -> store);
    }

    private static LockOptions optionsOf(ApplicationContextRunner application, String name) {
        LockOptions[] options = new LockOptions[1];
        application.run(applicationContext -> options[0] =
                applicationContext.getBean(DistributedLockManager.class).optionsFor(Resource.named(name)));
        return options[0];
    }

    static class Invoices {

        @WithLock(name = "${lock}", lease = "9s")
        public void send() {}
    }

    static class Reminders {

        @WithLock("sendInvoices")
        public void send() {}
    }

    /** Records the lease requested for each lock name. */
    private static final class RecordingStore implements LeaseStore {
        final Map<String, Duration> leases = new ConcurrentHashMap<>();
        private final LeaseStore delegate = new LocalLeaseStore(new SystemTimeSource());

        @Override
        public void acquire(LeaseRequest request, Consumer<? super AcquireAnswer> reply) {
            leases.put(request.resource().name(), request.lease());
            delegate.acquire(request, reply);
        }

        @Override
        public void renew(LeaseRequest request, Consumer<? super RenewAnswer> reply) {
            delegate.renew(request, reply);
        }

        @Override
        public void release(Resource resource, Ticket ticket, Consumer<? super ReleaseAnswer> reply) {
            delegate.release(resource, ticket, reply);
        }
    }
}
