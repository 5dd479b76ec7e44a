package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.election.InstanceCoordinator;
import io.coordination.sample.BoxOfficeCluster;
import io.coordination.sample.BoxOfficeTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@BoxOfficeTest
class TimelineCleanupTests {

    private static final List<String> NODE_IDS = List.of("box-a", "box-b", "box-c");

    @Autowired
    BoxOfficeCluster cluster;

    @Test
    void allInstancesReportTheSameLeader() {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            List<String> leaders = NODE_IDS.stream()
                    .filter(nodeId -> cluster.instance(nodeId)
                            .getBean(InstanceCoordinator.class)
                            .isLeader(TimelineCleanup.GROUP))
                    .toList();
            assertThat(leaders).hasSize(1);
            for (String nodeId : NODE_IDS) {
                assertThat(cluster.get(nodeId, "/actuator/coordination")
                                .path("elections")
                                .path(0)
                                .path("leader")
                                .asString())
                        .startsWith(leaders.get(0) + "/");
            }
        });
    }
}
