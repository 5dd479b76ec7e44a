package io.coordination.spring.internal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.internal.startup.CoordinationFailureAnalyzer;
import io.coordination.spring.internal.lifecycle.Applications;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.transaction.annotation.Transactional;

/** Tests the errors that a new or an updated application gets at its first start, and follows their advice. */
@Tag("integration")
class FirstStartTests {

    private static final String NO_NAME = "spring.application.name=";
    private static final String NEVER = "coordination.jdbc.initialize-schema=never";

    @RegisterExtension
    final Applications applications = new Applications();

    static class Orders {

        @WithLock(name = "order")
        public void ship() {}
    }

    static class Accounts {

        @WithLock(name = "account")
        @Transactional
        public void deposit() {}
    }

    static class Mails {

        final List<String> sent = new CopyOnWriteArrayList<>();

        @CausalListener(topic = "orders", name = "mail", oncePerApplication = true)
        public void send(String order) {
            sent.add(order);
        }

        List<String> sent() {
            return sent;
        }
    }

    /** Returns the properties of each block of YAML in the report of a failed start. */
    private static List<Properties> advice(Throwable failure) {
        String action = Objects.requireNonNull(new CoordinationFailureAnalyzer().analyze(failure))
                .getAction();
        return Pattern.compile("(?m)(^    .*\\n)+")
                .matcher(action)
                .results()
                .map(MatchResult::group)
                .map(block -> {
                    YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
                    yaml.setResources(new ByteArrayResource(block.getBytes(StandardCharsets.UTF_8)));
                    return yaml.getObject();
                })
                .toList();
    }

    private static String[] settings(List<Properties> blocks) {
        return blocks.stream()
                .flatMap(block -> block.entrySet().stream())
                .map(Object::toString)
                .toArray(String[]::new);
    }

    @Test
    void missingStoreShowsTheYamlOfEachChoice() {
        List<Properties> choices = advice(catchThrowable(() -> applications.start("NONE", List.of(Orders.class))));

        assertThat(choices)
                .hasSize(4)
                .allSatisfy(choice -> new Binder(new MapConfigurationPropertySource(choice))
                        .bind(
                                "coordination",
                                Bindable.of(CoordinationProperties.class),
                                new NoUnboundElementsBindHandler(BindHandler.DEFAULT)));
        assertThat(applications
                        .start("NONE", List.of(Orders.class), settings(choices.subList(3, 4)))
                        .isRunning())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, coordination.jdbc.application=", "REDIS, coordination.redis.prefix=coordination:"})
    void adviceAboutTheNameKeepsTheLocksOfRunningInstances(String store, String formerName)
            throws InterruptedException {
        List<Properties> advice =
                advice(catchThrowable(() -> applications.start(store, List.of(Orders.class), NO_NAME)));
        DistributedLockManager running =
                applications.start(store, List.of(), NO_NAME, formerName).getBean(DistributedLockManager.class);
        DistributedLockManager updated =
                applications.start(store, List.of(), settings(advice)).getBean(DistributedLockManager.class);
        DistributedLockManager other = applications.start(store, List.of()).getBean(DistributedLockManager.class);
        LockOptions once = LockOptions.defaults().withWaitAtMost(Duration.ZERO);

        try (Lease held =
                running.acquireAsync(Resource.named(applications.name)).join()) {
            assertThat(updated.tryAcquire(held.resource(), once)).isEmpty();
            other.acquire(held.resource(), once).close();
        }
    }

    @Test
    void durableTopicsNeedANameAlsoBesideLocalLocks() {
        assertThatThrownBy(() ->
                        applications.start("POSTGRESQL", List.of(Mails.class), NO_NAME, "coordination.store=local"))
                .hasRootCauseInstanceOf(MissingNameException.class);
    }

    @ParameterizedTest
    @CsvSource({"H2, auto", "POSTGRESQL, local", "REDIS, local", "NONE, local"})
    void applicationThatSharesNothingNeedsNoName(String database, String store) {
        ConfigurableApplicationContext application =
                applications.start(database, List.of(Orders.class), NO_NAME, "coordination.store=" + store);

        application.getBean(Orders.class).ship();
        assertThat(application.getBean(CrossInstanceSynchronizer.class).publish("news", "hello"))
                .succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void backlogIsNotLeftUnderTheFormerCluster() {
        String application = "coordination.jdbc.application=sales";
        String local = "coordination.store=local";
        applications.start("H2", List.of(Mails.class), application, local).close();
        try (ConfigurableApplicationContext publisher = applications.start("H2", List.of(), application, local)) {
            publisher
                    .getBean(CrossInstanceSynchronizer.class)
                    .publish("orders", "7")
                    .toCompletableFuture()
                    .join();
        }
        String cluster = "coordination.peers.cluster=" + applications.name;

        assertThatThrownBy(() -> applications.start("H2", List.of(Mails.class), application))
                .rootCause()
                .hasMessageContaining(cluster);

        Mails mails = applications
                .start("H2", List.of(Mails.class), application, cluster)
                .getBean(Mails.class);
        await().untilAsserted(() -> assertThat(mails.sent()).containsExactly("7"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"H2", "POSTGRESQL", "MARIADB"})
    void fenceTableOfRelease03IsRefused(String store) {
        applications.start(store, List.of()).close();
        applications.jdbc(store).execute("alter table coordination_fence drop column used_at");

        assertThatThrownBy(() -> applications.start(store, List.of(), NEVER))
                .rootCause()
                .hasMessageContaining("lacks the column used_at");

        applications
                .start(store, List.of(Accounts.class))
                .getBean(Accounts.class)
                .deposit();
        assertThat(applications
                        .jdbc(store)
                        .queryForList("select lock_name from coordination_fence where used_at > 0", String.class))
                .containsExactly("account");
    }
}
