package io.coordination.spring.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coordination.election.InstanceCoordinator;
import io.coordination.spring.event.LeadershipGranted;
import io.coordination.spring.internal.lifecycle.Applications;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

@Tag("system")
class JoinTests {

    @RegisterExtension
    final Applications applications = new Applications();

    static class Feed {
        Feed(InstanceCoordinator coordinator) {
            coordinator.join("feed");
        }
    }

    static class Grants {
        final List<String> groups = new CopyOnWriteArrayList<>();

        @EventListener
        void on(LeadershipGranted event) {
            groups.add(event.leadership().group());
        }
    }

    @Test
    void codeJoinsAGroupDuringAndAfterTheStartup() {
        ApplicationContext early = applications.start("H2", List.of(Feed.class, Grants.class));
        ApplicationContext late = applications.start("H2", List.of(Grants.class));
        await().until(() -> early.getBean(Grants.class).groups.contains("feed"));

        InstanceCoordinator coordinator = late.getBean(InstanceCoordinator.class);
        coordinator.join("feed");
        await().until(() -> coordinator.status("feed").leader() != null);
        assertThat(coordinator.isLeader("feed")).isFalse();

        coordinator.join("reports");
        coordinator.join("reports");
        await().untilAsserted(
                        () -> assertThat(late.getBean(Grants.class).groups).containsExactly("reports"));
    }

    @Test
    void configuredGroupKeepsItsSettingsAndItsSpelling() {
        InstanceCoordinator coordinator = applications
                .start(
                        "NONE",
                        List.of(Feed.class),
                        "coordination.store=local",
                        "coordination.election.groups.feed.priority=7")
                .getBean(InstanceCoordinator.class);

        assertThat(coordinator.status("feed").settings().priority()).isEqualTo(7);
        assertThatThrownBy(() -> coordinator.join("Feed")).hasMessageContaining("another spelling");
    }

    @Test
    void joinFailsWithoutAStore() {
        assertThatThrownBy(() -> applications.start("NONE", List.of(Feed.class)))
                .rootCause()
                .hasMessageContainingAll("needs a store", "members:");
    }
}
