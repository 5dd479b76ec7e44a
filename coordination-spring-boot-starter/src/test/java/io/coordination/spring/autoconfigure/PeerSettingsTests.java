package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.channel.Channel;
import io.coordination.lock.LeaseStore;
import io.coordination.lock.LocalLeaseStore;
import io.coordination.support.server.FreePort;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests that invalid {@code coordination.peers} settings fail startup with a readable message. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class PeerSettingsTests {

    private static final String SECRET_ARGUMENT = "--coordination.peers.secret=a secret for tests only";

    @Test
    void allInvalidValuesAreReportedTogether(CapturedOutput output) {
        assertStartupFails(
                "--coordination.node-id=box-z",
                "--coordination.peers.members.box-a=http://a:8090",
                "--coordination.peers.members.box-b=ws://b",
                "--coordination.peers.members.box-c=ws://user@c:1",
                "--coordination.peers.port=70000",
                "--coordination.peers.grant=0s",
                "--coordination.peers.max-clock-difference=-1s");

        assertThat(output)
                .contains("APPLICATION FAILED TO START")
                .contains("coordination.node-id", "[box-a, box-b, box-c]", "coordination.peers.role=worker")
                .contains("coordination.peers.members[box-a]", "http://a:8090", "ws://host:port")
                .contains("coordination.peers.members[box-b]", "coordination.peers.members[box-c]")
                .contains("coordination.peers.port", "between 0 and 65535")
                .contains("coordination.peers.secret", "openssl rand")
                .contains("coordination.peers.grant", "coordination.peers.max-clock-difference");
    }

    @ParameterizedTest
    @ValueSource(strings = {"=ws://a:8090,ws://b:8090", "[0]=ws://a:8090"})
    void listOfMembersGetsAnExample(String list, CapturedOutput output) {
        assertStartupFails(SECRET_ARGUMENT, "--coordination.peers.members" + list);
        assertThat(output).contains("coordination.peers.members.box-a=ws://a:8090", "coordination.node-id=box-a");
    }

    @Test
    void peersStoreRequiresMembers(CapturedOutput output) {
        assertStartupFails("--coordination.store=peers");

        assertThat(output).contains("coordination.peers.members", "List all voters, including this one");
    }

    @Test
    void disablingPeersIgnoresAllPeerSettings() {
        try (var context = application()
                .run(
                        memberArgument("box-a"),
                        "--coordination.store=peers",
                        "--coordination.peers.secret=${NOT_SET}",
                        "--coordination.peers.members.box-b=${NOT_SET}",
                        "--coordination.peers.port=${NOT_SET}",
                        "--coordination.peers.data-directory=/proc/not-there",
                        "--coordination.peers.ssl.bundle=not-there",
                        "--coordination.peers.grant=soon",
                        "--coordination.peers.enabled=false")) {
            assertThat(context.getBeansOfType(Channel.class)).isEmpty();
            assertThat(context.getBean(LeaseStore.class)).isInstanceOf(LocalLeaseStore.class);
        }
    }

    @Test
    void kubernetesServiceVariableIsNotBoundAsPort() {
        int port = FreePort.find();
        SpringApplication application = application();
        application.addInitializers(app -> app.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        Map.of("COORDINATION_PEERS_PORT", "tcp://10.3.2.1:8090", "HUB_PORT", "" + port))));
        try (var app = application.run(
                memberArgument("box-a"),
                "--coordination.node-id=box-a",
                SECRET_ARGUMENT,
                "--coordination.peers.port=${HUB_PORT}")) {
            assertThat(app.getBean(CoordinationProperties.class).peers().port()).isEqualTo(port);
        }
    }

    @Test
    void shortSecretIsRejectedWithoutBeingPrinted(CapturedOutput output) {
        assertStartupFails(
                memberArgument("box-a"), "--coordination.node-id=box-a", "--coordination.peers.secret=hunter2");

        assertThat(output)
                .contains("coordination.peers.secret", "at least 16 characters")
                .doesNotContain("hunter2");
    }

    @Test
    void workerMustNotBeListedAsMember(CapturedOutput output) {
        assertStartupFails(
                memberArgument("box-a"),
                "--coordination.node-id=box-a",
                SECRET_ARGUMENT,
                "--coordination.peers.role=worker");

        assertThat(output).contains("coordination.peers.role", "is a key of coordination.peers.members");
    }

    @Test
    void encryptedAddressesRequireSslBundle(CapturedOutput output) {
        assertStartupFails(
                "--coordination.peers.members.box-a=wss://a:8090", "--coordination.node-id=box-a", SECRET_ARGUMENT);

        assertThat(output).contains("coordination.peers.members[box-a]", "coordination.peers.ssl.bundle");
    }

    @Test
    void changingSeveralVotersAtOnceIsRejected(CapturedOutput output) {
        assertStartupFails(
                memberArgument("box-a"),
                "--coordination.node-id=box-a",
                SECRET_ARGUMENT,
                "--coordination.peers.previous-members=box-b,box-c");

        assertThat(output).contains("coordination.peers.previous-members", "one at a time");
    }

    @Test
    void freshStartRequiresWorkersToBeDisabled(CapturedOutput output) {
        assertStartupFails(
                memberArgument("box-a"),
                "--coordination.node-id=box-a",
                SECRET_ARGUMENT,
                "--coordination.peers.fresh=true");

        assertThat(output).contains("coordination.peers.fresh", "coordination.peers.workers=false");
    }

    @Test
    void nodeIdWithDotRequiresBrackets(CapturedOutput output) {
        assertStartupFails(
                "--coordination.peers.members.box.a=ws://localhost:8090",
                "--coordination.node-id=box.a",
                SECRET_ARGUMENT);
        assertThat(output).contains("coordination.peers.members.\"[box.a]\".");

        application()
                .run(
                        "--coordination.peers.members[box.a]=ws://localhost:" + FreePort.find(),
                        "--coordination.node-id=box.a",
                        SECRET_ARGUMENT)
                .close();
    }

    @Test
    void membersFromSeveralSourcesAreRejected(CapturedOutput output) {
        SpringApplication application = application();
        application.setDefaultProperties(Map.of("coordination.peers.members.dev-a", "ws://localhost:8090"));

        assertThatThrownBy(
                        () -> application.run(memberArgument("box-a"), "--coordination.node-id=box-a", SECRET_ARGUMENT))
                .isInstanceOf(Exception.class);

        assertThat(output).contains("commandLineArgs=[box-a]", "defaultProperties=[dev-a]", "List all voters in one");
    }

    @Test
    void memberAddressCanBeOverriddenByAnotherSource() {
        SpringApplication application = application();
        application.setDefaultProperties(Map.of(
                "coordination.peers.members.box-a",
                "ws://localhost:1",
                "coordination.peers.members.box-b",
                "ws://localhost:2"));

        try (var startedContext =
                application.run(memberArgument("box-a"), "--coordination.node-id=box-a", SECRET_ARGUMENT)) {
            assertThat(startedContext
                            .getBean(CoordinationProperties.class)
                            .peers()
                            .members())
                    .containsOnlyKeys("box-a", "box-b");
        }
    }

    @Test
    void portInUseIsReported(CapturedOutput output) throws Exception {
        try (ServerSocket occupiedSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertStartupFails(
                    "--coordination.peers.members.box-a=ws://localhost:" + occupiedSocket.getLocalPort(),
                    "--coordination.peers.address=localhost",
                    "--coordination.node-id=box-a",
                    SECRET_ARGUMENT);

            assertThat(output)
                    .contains("APPLICATION FAILED TO START")
                    .contains("port " + occupiedSocket.getLocalPort(), "coordination.peers.port");
        }
    }

    @Test
    void dataDirectoryOfAnotherInstanceIsRejected(CapturedOutput output, @TempDir Path directory) throws Exception {
        Path file = Files.createFile(directory.resolve("not-a-directory"));
        assertStartupFails(
                memberArgument("box-a"),
                "--coordination.node-id=box-a",
                SECRET_ARGUMENT,
                "--coordination.peers.data-directory=" + file);

        assertThat(output).contains("APPLICATION FAILED TO START").contains(file.toString());

        String dataDirectoryArgument = "--coordination.peers.data-directory=" + directory.resolve("data");
        application()
                .run(memberArgument("box-b"), "--coordination.node-id=box-b", SECRET_ARGUMENT, dataDirectoryArgument)
                .close();
        assertStartupFails(
                memberArgument("box-a"), "--coordination.node-id=box-a", SECRET_ARGUMENT, dataDirectoryArgument);

        assertThat(output).contains("belongs to box-b, but this instance is box-a");
    }

    @Test
    void unencryptedRemoteLinksLogWarning(CapturedOutput output) {
        SpringApplication application = application();
        application
                .run(
                        // The instance with the smaller node id opens the connection, so this instance sends nothing to
                        // the other machine
                        "--coordination.peers.members.box-a=ws://192.0.2.7:8090",
                        memberArgument("box-b"),
                        "--coordination.peers.members.box-c=ws://127.0.0.1:" + FreePort.find(),
                        "--coordination.node-id=box-b",
                        "--coordination.peers.address=localhost",
                        SECRET_ARGUMENT)
                .close();

        assertThat(output)
                .contains("Links to [ws://192.0.2.7:8090] are not encrypted")
                .doesNotContain("a secret for tests only");
    }

    private static String memberArgument(String node) {
        return "--coordination.peers.members." + node + "=ws://localhost:" + FreePort.find();
    }

    private static void assertStartupFails(String... arguments) {
        List<String> argumentList = new ArrayList<>(Arrays.asList(arguments));
        assertThatThrownBy(() -> application().run(argumentList.toArray(String[]::new)))
                .isInstanceOf(Exception.class);
    }

    private static SpringApplication application() {
        SpringApplication application = new SpringApplication(Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        return application;
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({CoordinationAutoConfiguration.class, CoordinationPeersAutoConfiguration.class})
    static class Application {}
}
