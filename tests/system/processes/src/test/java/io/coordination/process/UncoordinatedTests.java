package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.process.Line.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Verifies that the checks of {@link ProcessTests} detect violations when coordination is disabled. */
@EnabledOnOs(OS.LINUX)
class UncoordinatedTests {

    @Test
    void violationsAreDetectedWithLocalStores() {
        try (Cluster cluster = new Cluster(
                "uncoordinated",
                1,
                "--coordination.store=local",
                "--coordination.locks.fenced=false",
                "--process.guarded=false",
                "--process.workers=0")) {
            // One instance takes the seat and writes, while another one holds it with an older token
            Line older = cluster.holdSeat("box-a");
            Line newer = cluster.holdSeat("box-b");
            for (String node : List.of("box-b", "box-a")) {
                cluster.child(node).send("write");
                cluster.child(node).awaitResponse(Kind.ACCEPTED);
                cluster.child(node).send("release");
                cluster.child(node).awaitResponse(Kind.RELEASED);
            }
            cluster.checkHistory();

            assertThat(newer.token()).isGreaterThan(older.token());
            assertThat(cluster.history().violations())
                    .filteredOn(violation -> violation.startsWith("Seat " + Cluster.SEAT))
                    .anyMatch(violation -> violation.contains("two holders with overlapping leases"))
                    .anyMatch(violation -> violation.contains("not valid for a mutex with increasing tokens"))
                    .anyMatch(violation -> violation.contains("accepted out of token order"));
        }
    }
}
