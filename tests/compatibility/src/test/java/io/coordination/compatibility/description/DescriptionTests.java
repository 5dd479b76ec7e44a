package io.coordination.compatibility.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class DescriptionTests {

    /**
     * If set, the name of a release whose jars run instead of the current version, so that its {@link Description} can
     * be recorded.
     */
    private static final String RELEASE_TO_RECORD = System.getProperty("record");

    private BoxOffices instances;
    private Description description;

    SetOfDefaults defaults() {
        return SetOfDefaults.V1;
    }

    @BeforeAll
    void start() throws InterruptedException {
        instances = new BoxOffices(defaults());
        description = new Description(instances);
    }

    @AfterAll
    void stop() {
        instances.close();
    }

    @Test
    void releasedBehaviorIsStillSupported() throws Exception {
        if (RELEASE_TO_RECORD != null) {
            Release.write(RELEASE_TO_RECORD, defaults(), awaitStableFacts());
        }
        List<Release> releases = Release.all(defaults());

        assertThat(releases).isNotEmpty();
        SortedSet<Fact> current = new TreeSet<>();
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            current.addAll(description.facts());
            assertThat(releases)
                    .flatMap(release -> release.findIncompatibilities(current))
                    .isEmpty();
        });
    }

    @Test
    void manualListsExactlyTheExistingMeters() throws IOException {
        MetersPage.assertListsExactlyExistingMeters(description.meters());
    }

    /**
     * Waits until the {@link Fact facts} stop changing, because members, elections and messages take a moment to report
     * their state.
     */
    private SortedSet<Fact> awaitStableFacts() {
        SortedSet<Fact> previousFacts = new TreeSet<>();
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(5))
                .until(() -> {
                    SortedSet<Fact> latest = description.facts();
                    boolean isSame = latest.equals(previousFacts);
                    previousFacts.clear();
                    previousFacts.addAll(latest);
                    return isSame;
                });
        // Whether an election waits for its lock, and fails to get it, depends on timing
        previousFacts.removeIf(fact -> fact.toString().matches(".* coordination\\.lock\\.wait\\b.* (election|failed)"));
        return previousFacts;
    }
}
