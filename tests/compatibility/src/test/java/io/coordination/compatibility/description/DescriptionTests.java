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
import org.junit.jupiter.api.Test;

class DescriptionTests {

    /**
     * If set, the name of a release whose jars run instead of the current version, so that its {@link Description} can
     * be recorded.
     */
    private static final String RELEASE_TO_RECORD = System.getProperty("record");

    private static BoxOffices instances;
    private static Description description;

    @BeforeAll
    static void start() throws InterruptedException {
        instances = new BoxOffices();
        description = new Description(instances);
    }

    @AfterAll
    static void stop() {
        instances.close();
    }

    @Test
    void releasedBehaviorIsStillSupported() throws Exception {
        if (RELEASE_TO_RECORD != null) {
            Release.write(RELEASE_TO_RECORD, awaitStableFacts());
        }
        List<Release> releases = Release.all();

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
    private static SortedSet<Fact> awaitStableFacts() {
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
        return previousFacts;
    }
}
