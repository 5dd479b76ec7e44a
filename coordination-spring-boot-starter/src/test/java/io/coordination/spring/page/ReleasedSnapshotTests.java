package io.coordination.spring.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.causal.PayloadCodec;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.Snapshot.Problem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests compatibility with the snapshots of release 0.2, which the page exchanges during a rolling update. */
class ReleasedSnapshotTests {

    private static final String SNAPSHOT = """
            {"node":"old","version":"1","actionToken":null,"held":1,"waiting":1,"links":[],
             "locks":[{"name":"order","key":"7","token":"5","heldBy":"old","waiting":1,"waiters":[],"history":[],
               "holder":{"node":"old","thread":"http-1","threadId":9,"millis":6000,"standsIn":"Payments.charge",
                 "transaction":null,"stack":[]}}],
             "leaders":[],"operations":[],"states":[],"deadLetters":[],"timeline":[],"problems":[]}""";

    private final PayloadCodec codec = JsonLibrary.JACKSON_3.internalCodec();

    @Test
    void chartsListInstanceThatReportsNoActivity() throws Exception {
        assertThat(new ActivitySection(List.of(readSnapshot()), "new").charts().withoutData())
                .containsExactly("old");
    }

    @Test
    void holderMethodKeepsReleasedFieldName() throws Exception {
        assertThat(new String(codec.write(readSnapshot()), UTF_8)).contains("\"standsIn\":\"Payments.charge\"");
    }

    @Test
    void remedyDoesNotMentionMissingStack() throws Exception {
        Problem problem = new WaitGraph(Map.of("old", readSnapshot()), PageSettings.DEFAULTS)
                .problems()
                .get(0);

        assertThat(problem.sentence()).contains("Payments.charge");
        assertThat(problem.remedy()).doesNotContain("stack");
    }

    private Snapshot readSnapshot() throws Exception {
        return (Snapshot) codec.read(SNAPSHOT.getBytes(UTF_8), Snapshot.class);
    }
}
