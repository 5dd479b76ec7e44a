package io.coordination.spring.page;

import static io.coordination.jdbc.StoreBackedInstances.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.channel.Cause;
import io.coordination.channel.PeerChannel;
import io.coordination.jdbc.StoreBackedInstances;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LeaseState;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests two instances that both enable page actions, while Actuator restricts access on one of them. */
@Tag("system")
class PageAccessTests {

    @RegisterExtension
    final StoreBackedInstances instances = new StoreBackedInstances();

    @Test
    void readOnlyInstanceNeitherOffersNorRunsActions() throws InterruptedException {
        ConfigurableApplicationContext unrestricted = start("open", Application.class);
        eventually(
                () -> assertThat(overview(unrestricted).at("/leaders/0/action").isObject())
                        .isTrue());
        ConfigurableApplicationContext readOnly =
                start("capped", Application.class, "--management.endpoints.access.max-permitted=read-only");

        try (Lease readOnlyLease = acquire(readOnly, "own");
                Lease unrestrictedLease = acquire(unrestricted, "other")) {
            eventually(() -> {
                JsonNode page = overview(readOnly);
                assertThat(page.path("locks")).hasSizeGreaterThan(1);
                assertThat(page.path("instances").findValuesAsString("answers")).containsExactly("true", "true");
                assertThat(page.findValues("action")).allMatch(JsonNode::isNull);
            });
            eventually(() -> {
                JsonNode page = overview(unrestricted);
                assertThat(page.path("instances").findValuesAsString("answers")).containsExactly("true", "true");
                assertThat(page.findValues("action"))
                        .filteredOn(JsonNode::isObject)
                        .isNotEmpty()
                        .allMatch(action -> action.path("node").asString().equals("open"));
            });

            assertThat(page(unrestricted)
                            .act("release", "capped", "own " + readOnlyLease.token(), "token", SecurityContext.NONE)
                            .get("outcome"))
                    .startsWith("Refused: actions are off");
            assertThatExceptionOfType(InvalidEndpointRequestException.class)
                    .isThrownBy(() -> page(readOnly)
                            .act(
                                    "release",
                                    "open",
                                    "other " + unrestrictedLease.token(),
                                    "token",
                                    SecurityContext.NONE));
            assertThat(readOnlyLease.state()).isEqualTo(LeaseState.HELD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"endpoints.access.max-permitted=none", "endpoint.coordinationpage.enabled=false"})
    void pageEndpointIsAbsentWithoutAccess(String property) {
        assertThat(start("closed", Application.class, "--management." + property)
                        .getBeansOfType(CoordinationPageEndpoint.class))
                .isEmpty();
    }

    @Test
    void instanceDoesNotRespondIfCustomResolverDeniesAccess() {
        ConfigurableApplicationContext unrestricted = start("open", Application.class);
        ConfigurableApplicationContext accessDenied = start("closed", AccessDeniedApplication.class);

        eventually(() -> {
            assertThat(overview(unrestricted).path("problems").findValuesAsString("sentence"))
                    .contains("closed is linked, but did not answer within 1 s.");
            assertThat(accessDenied.getBean(PeerChannel.class).counts().refused(Cause.DESTINATION))
                    .isPositive();
        });
    }

    private ConfigurableApplicationContext start(String node, Class<?> application, String... arguments) {
        Stream<String> commonArguments = Stream.of(
                "--coordination.node-id=" + node,
                "--coordination.page.actions=true",
                "--coordination.peers.direct=false",
                "--management.endpoints.web.exposure.include=coordinationpage");
        return instances.start(
                "REDIS",
                List.of(application),
                Stream.concat(commonArguments, Stream.of(arguments)).toArray(String[]::new));
    }

    private static Lease acquire(ConfigurableApplicationContext instance, String name) throws InterruptedException {
        return instance.getBean(DistributedLockManager.class).acquire(Resource.named(name));
    }

    private static CoordinationPageEndpoint page(ConfigurableApplicationContext instance) {
        return instance.getBean(CoordinationPageEndpoint.class);
    }

    private static JsonNode overview(ConfigurableApplicationContext instance) {
        return JsonMapper.shared().valueToTree(page(instance).overview(null));
    }

    @EnableAutoConfiguration
    static class Application {}

    @EnableAutoConfiguration
    static class AccessDeniedApplication {

        @Bean
        EndpointAccessResolver resolver() {
            return (endpoint, defaultAccess) -> Access.NONE;
        }
    }
}
