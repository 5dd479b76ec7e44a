package io.coordination.process;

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
                "--process.guarded=false")) {
            cluster.await("all expected violations are detected", () -> {
                cluster.checkHistory();
                String violations = cluster.history().violations().toString();
                return violations.contains("two holders with overlapping leases")
                        && violations.contains("not valid for a mutex with increasing tokens")
                        && violations.contains("accepted out of token order");
            });
        }
    }
}
