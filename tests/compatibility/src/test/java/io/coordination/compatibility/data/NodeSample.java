package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_B;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.peer.DataDirectory;

/**
 * A sample of the state that a voter keeps across a restart: its incarnation, and an upper bound on the fencing tokens
 * that it has granted.
 */
final class NodeSample {

    private static final long TOKEN_CEILING = (1L << 53) - 1;

    private NodeSample() {}

    static void store(Product product) {
        try (DataDirectory directory = open(product)) {
            directory.nextIncarnation(BOX_B.incarnation());
            directory.raise(TOKEN_CEILING).toCompletableFuture().join();
        }
    }

    static void assertKept(Product product) {
        try (DataDirectory directory = open(product)) {
            assertThat(directory.stored()).as("token ceiling").isEqualTo(TOKEN_CEILING);
            assertThat(directory.nextIncarnation(0)).as("next incarnation").isEqualTo(BOX_B.incarnation() + 1);
        }
    }

    private static DataDirectory open(Product product) {
        return new DataDirectory(product.directory(), BOX_B.nodeId(), Runnable::run);
    }
}
