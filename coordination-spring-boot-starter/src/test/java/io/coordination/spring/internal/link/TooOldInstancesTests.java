package io.coordination.spring.internal.link;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Destination;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.channel.Secret;
import io.coordination.runtime.SystemScheduler;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.lifecycle.Applications;
import io.coordination.spring.page.CoordinationPageEndpoint;
import io.coordination.stomp.StompTransport;
import io.coordination.support.server.FreePort;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Links an application with workers that announce the receivers of several releases. */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class TooOldInstancesTests {

    private static final String SECRET = "a secret for tests only";
    private static final String PROBLEM = " runs release 0.3 of the starter or an older one";

    @RegisterExtension
    final Applications applications = new Applications();

    private final URI address = URI.create("ws://127.0.0.1:" + FreePort.find());
    private final SystemTimeSource time = new SystemTimeSource();
    private final SystemScheduler scheduler = new SystemScheduler(time);
    private final List<PeerChannel> workers = new ArrayList<>();

    @EnableStarter(with = {"Jackson", "Endpoint", "WebEndpoint", "HealthContributor"})
    static class Monitored {}

    @AfterEach
    void stopWorkers() {
        workers.forEach(PeerChannel::close);
        scheduler.close();
    }

    @Test
    void areReportedWhileTheyAreLinked(CapturedOutput output) {
        ApplicationContext application = applications.start(
                "NONE",
                List.of(Monitored.class),
                "coordination.store=local",
                "coordination.node-id=new",
                "coordination.peers.members.new=" + address,
                "coordination.peers.secret=" + SECRET,
                "management.endpoints.web.exposure.include=health,coordinationpage");
        AtomicInteger pageRequests = new AtomicInteger();
        PeerChannel second = createWorker("second");
        PeerChannel third = createWorker("third", "messages");
        third.receive(new Destination("page"), (from, body) -> pageRequests.incrementAndGet());
        createWorker("previous", "messages", "message-headers");
        createWorker("custom", "election");
        workers.forEach(PeerChannel::start);

        eventually(() -> assertThat(application.getBean(PeerChannel.class).members())
                .filteredOn(member -> member.linked() != null)
                .hasSize(4));

        eventually(() -> assertThat(output.getAll()).contains("second" + PROBLEM, "third" + PROBLEM));
        assertThat(health(application).getStatus()).isEqualTo(Status.UP);
        assertThat(health(application).getDetails().toString())
                .contains("second" + PROBLEM, "third" + PROBLEM, "one release at a time");
        JsonNode page = JsonMapper.shared()
                .valueToTree(application.getBean(CoordinationPageEndpoint.class).overview(null));
        assertThat(page.path("problems").toString())
                .contains("second" + PROBLEM, "third" + PROBLEM)
                .doesNotContain("third is linked");
        assertThat(pageRequests).hasValue(0);
        assertThat(output.getAll() + page).doesNotContain("previous" + PROBLEM, "custom" + PROBLEM);

        second.close();
        third.close();
        eventually(() -> assertThat(health(application).getDetails().toString()).doesNotContain(PROBLEM));
    }

    private static Health health(ApplicationContext application) {
        return application
                .getBean("coordinationHealthIndicator", HealthIndicator.class)
                .health();
    }

    private PeerChannel createWorker(String node, String... receivers) {
        StompTransport transport = new StompTransport(StompTransport.Settings.ofPort(0), (cause, reason, remote) -> {});
        PeerChannel channel = new PeerChannelBuilder(new ProcessId(node, 1), transport, time, scheduler)
                .cluster(applications.name)
                .members(Map.of("new", address))
                .secret(Secret.of(SECRET))
                .build();
        for (String receiver : receivers) {
            channel.receive(new Destination(receiver), (from, body) -> {});
        }
        workers.add(channel);
        return channel;
    }
}
