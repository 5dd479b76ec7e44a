package io.coordination.process;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Verifies that the checks of {@link ProcessTests} detect violations when coordination is disabled. */
@EnabledOnOs(OS.LINUX)
class UncoordinatedTests {

    @Test
    void processesThatEachArbitrateForThemselvesAreFound() {
        try (Cluster cluster =
                new Cluster("uncoordinated", 1, "--coordination.store=local", "--process.guarded=false")) {
            cluster.await("all expected violations are detected", () -> {
                cluster.check();
                String found = cluster.history().violations().toString();
                return found.contains("two holders with overlapping leases")
                        && found.contains("not valid for a mutex with increasing tokens")
                        && found.contains("accepted out of token order");
            });
        }
    }
}
