package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests instances without a member list under load. {@code -Dinstances=10} starts more instances. */
@EnabledOnOs(OS.LINUX)
class DiscoveredInstancesTests {
    /** Injects faults. {@code IdenticalInstancesTests} covers linking instances through each store without faults. */
    @ParameterizedTest
    @CsvSource({"POSTGRESQL,true", "REDIS,false"})
    void instancesSurviveAPauseAKillAndARestart(Store store, boolean direct) {
        String name = "discovered-" + store + "-" + direct;
        try (Cluster cluster = Cluster.withDiscovery(
                name,
                Integer.getInteger("instances", 3),
                store,
                Product.today(List.of()),
                "--spring.application.name=" + name,
                "--coordination.peers.direct=" + direct)) {
            cluster.awaitLinks();

            cluster.pauseLeaderUntilItsLeasesExpire(paused -> {});
            cluster.killLeaderAndRestartIt();

            cluster.checkHistory();
            assertThat(cluster.history().violations()).isEmpty();
        }
    }
}
