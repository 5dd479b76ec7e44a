package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Processes without a list of members, under load. {@code -Dcopies=10} starts more of them. */
@EnabledOnOs(OS.LINUX)
class CopiesTests {
    @ParameterizedTest
    @CsvSource({"POSTGRESQL,true", "POSTGRESQL,false", "REDIS,true", "REDIS,false"})
    void copiesGoOnThroughAPauseAKillAndARestart(Store store, boolean direct) {
        String name = "copies-" + store + "-" + direct;
        try (Cluster cluster = Cluster.ofCopies(
                name,
                Integer.getInteger("copies", 3),
                store,
                "--spring.application.name=" + name,
                "--coordination.locks.lease=1s",
                "--coordination.peers.direct=" + direct)) {
            cluster.awaitLinks();
            String paused = cluster.nodes.get(0);
            cluster.holdPastItsLease(paused, "0");
            cluster.child(paused).tell("release");

            Hold leader = cluster.awaitLeader();
            cluster.child(leader.run.node).kill();
            cluster.awaitLeaderAfter(leader.token);
            String stopped = cluster.nodes.get(leader.run.node.equals(paused) ? 1 : 0);
            cluster.child(stopped).terminate();
            for (String node : List.of(leader.run.node, stopped)) {
                cluster.start(node);
            }
            cluster.nodes.forEach(cluster::awaitReady);

            cluster.awaitLinks();
            cluster.awaitProgress(cluster.nodes);
            cluster.check();
            assertThat(cluster.history().violations()).isEmpty();
        }
    }
}
