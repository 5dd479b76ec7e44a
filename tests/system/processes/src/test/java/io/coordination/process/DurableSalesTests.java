package io.coordination.process;

import static io.coordination.process.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Processes sell tickets against a payment service, while they are killed, paused and cut off from the database.
 *
 * <p>Each charge must end with a ticket or a refund, no ticket may be refunded or sold twice, and the next holder of a
 * lock must find no half-done sale. After a kill, the same check must find charges that have neither. {@code
 * scripts/soak tickets} injects 200 faults; {@code SOAK_FAULTS} sets another number, and {@code SOAK_SEED} repeats
 * them. A failed test keeps its database, in the temporary directory that its output names.
 */
@EnabledOnOs(OS.LINUX)
class DurableSalesTests {

    private static final String FAULTS_PROPERTY = "tickets.faults";

    /**
     * The number of random faults. The default injects one fault of each kind except the long pause, with which the
     * test begins.
     */
    private static final int FAULTS = Integer.getInteger(FAULTS_PROPERTY, 5);

    private static final long SEED = Long.getLong("tickets.seed", 1);

    /** The database of a failed test is kept, because its tables show the cause. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path dataDirectory;

    @Test
    void everyChargeEndsWithATicketOrARefund() throws Exception {
        try (TicketShop shop = new TicketShop("durable-sales", TicketSales.Durable.class, 3, dataDirectory)) {
            shop.start(SEED);
            TicketServer paused = shop.servers.get(0);
            String charge =
                    shop.beginFault(ServerFault.LONG_PAUSE, List.of(paused)).get(0);
            await(
                    "another process refunds the charge",
                    () -> !shop.records.refundersOf(charge).isEmpty());
            List<String> refunders = shop.records.refundersOf(charge);
            assertThat(refunders).doesNotContain(paused.node());
            shop.endFault(ServerFault.LONG_PAUSE, paused);
            await(
                    "the refund is repeated",
                    () -> shop.records.refundersOf(charge).size() > refunders.size());

            new RandomFaults(shop, SEED).inject(FAULTS);
            shop.stopSales(shop.servers);
            shop.records.awaitNoOpenOperation();

            assertThat(shop.records.violations()).isEmpty();
        }
    }

    /** One fault is enough, because the first fault is a kill. */
    @Test
    @Tag("soak")
    void nonDurableSalesLeaveUnsettledCharges() throws Exception {
        try (TicketShop shop = new TicketShop("sales-in-memory", TicketSales.class, 1, dataDirectory)) {
            shop.start(SEED);

            new RandomFaults(shop, SEED).inject(Integer.getInteger(FAULTS_PROPERTY, 1));
            shop.stopSales(shop.servers);

            assertThat(shop.records.violations()).containsKey(SalesRecords.UNSETTLED_CHARGES);
        }
    }

    @Test
    void nextInstanceUndoesSalesAfterAllWereKilled() throws Exception {
        try (TicketShop shop = new TicketShop("all-killed", TicketSales.Durable.class, 2, dataDirectory)) {
            shop.start(SEED);
            List<String> charges = shop.beginFault(ServerFault.KILL, shop.servers);
            assertThat(shop.records.violations()).containsKey(SalesRecords.UNSETTLED_CHARGES);

            TicketServer restartedServer = shop.servers.get(0);
            shop.endFault(ServerFault.KILL, restartedServer);
            shop.stopSales(List.of(restartedServer));
            shop.records.awaitNoOpenOperation();

            assertThat(shop.records.violations()).isEmpty();
            assertThat(charges)
                    .allSatisfy(charge ->
                            assertThat(shop.records.refundersOf(charge)).containsOnly(restartedServer.node()));
        }
    }
}
