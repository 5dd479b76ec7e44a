package io.coordination.sample.purchase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.durable.DurableListeners;
import io.coordination.sample.show.Show;
import io.coordination.sample.show.ShowRepository;
import io.coordination.test.competition.OtherInstance;
import io.coordination.test.competition.WithOtherInstance;
import io.coordination.test.timer.TestTimers;
import io.coordination.test.timer.WithTestTimers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

/** Tests one instance against a second instance that the test controls. */
@SpringBootTest(properties = {"box=box-a", "spring.datasource.url=jdbc:h2:mem:competition;DB_CLOSE_DELAY=-1"})
@AutoConfigureMockMvc
@WithOtherInstance
@WithTestTimers
@Tag("integration")
class CompetitionTests {

    @Autowired
    MockMvcTester http;

    @Autowired
    ShowRepository shows;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TimelineCleanup cleanup;

    @Autowired
    TestTimers timers;

    @TestBean
    PaymentProvider provider;

    static PaymentProvider provider() {
        return new CallbackPaymentProvider();
    }

    /** Runs a callback during the payment. */
    private static final class CallbackPaymentProvider extends PaymentProvider {

        Runnable callback = () -> {};

        @Override
        CompletableFuture<Void> charge(Fault fault) {
            callback.run();
            return super.charge(fault);
        }
    }

    Show show;
    long seat;

    @BeforeEach
    void createShow() {
        show = shows.create("Matinee", 1);
        seat = show.seats().get(0).id();
        whilePaying(() -> {});
    }

    @Test
    void seatIsNotSoldWhileAnotherInstanceHoldsIt(OtherInstance other) {
        other.holds("seat", seat);

        assertThat(buy()).hasStatus(HttpStatus.CONFLICT);
    }

    @Test
    void waiterSeesThatTheSeatWasSold(OtherInstance other) {
        other.holds("seat", seat).untilAsked(() -> sellTo("bob"));

        assertThat(buy()).hasStatus(HttpStatus.CONFLICT).bodyText().contains("Seat A1 is sold.");
    }

    @Test
    void lostLeaseDuringPaymentIsRefunded(OtherInstance other) {
        whilePaying(() -> other.takesAway("seat", seat).untilAsked());

        MvcTestResult purchase = buy();

        assertThat(purchase).hasStatus(HttpStatus.CONFLICT).bodyText().contains("was lost");
        awaitEndOf(purchase);
        assertThat(tickets()).isZero();
        assertThat(cents()).isZero();
    }

    @Test
    void declinedChargeAndSecondClickUndoOnlyTheirOwnWork() {
        awaitEndOf(http.post()
                .uri("/api/seats/{id}/purchase?buyer=ada&fault=CARD_DECLINED", seat)
                .exchange());
        assertThat(cents()).isZero();
        assertThat(buy()).hasStatusOk();

        MvcTestResult secondClick = buy();

        assertThat(secondClick).hasStatus(HttpStatus.CONFLICT);
        awaitEndOf(secondClick);
        assertThat(tickets()).isOne();
        assertThat(cents()).isEqualTo(4500);
    }

    @Test
    void purchaseFailsWhileStoreIsUnavailable(OtherInstance other) {
        other.disconnects();
        assertThat(buy()).hasStatus(HttpStatus.SERVICE_UNAVAILABLE);

        other.reconnects();
        assertThat(buy()).hasStatus(HttpStatus.OK);
    }

    @Test
    void onlyTheLeaderDeletesOldTimelines(OtherInstance other) {
        other.leads("expiry");
        String recent = timelineOf(buy());
        String old = timelineOf(buy());
        jdbc.sql("update timeline_entry set written_at = written_at - interval '61' minute where request_key = :key")
                .param("key", old.substring(old.lastIndexOf('/') + 1))
                .update();
        cleanup.expire();
        assertThat(http.get().uri(old)).hasStatusOk();

        other.stepsDown("expiry");
        await().untilAsserted(() -> {
            cleanup.expire();
            assertThat(http.get().uri(old)).hasStatus(HttpStatus.NOT_FOUND);
        });
        assertThat(http.get().uri(recent)).hasStatusOk();
    }

    @Test
    void reservationTakesTheSeatLock(OtherInstance other) {
        other.assertLocked("seat", seat, () -> reserve("ada"));
    }

    @Test
    void reservationExpiresAfterTwoMinutes() {
        reserve("bob");

        timers.advance(Duration.ofMinutes(1));
        assertThat(buy()).hasStatus(HttpStatus.CONFLICT);

        timers.advance(Duration.ofMinutes(1));
        assertThat(buy()).hasStatusOk();
    }

    @Test
    void paymentLosesAgainstATimerThatHasFired(@Autowired DurableListeners listeners) {
        reserve("ada");
        listeners.pause("free-seat");
        try {
            timers.fire("reservation-expiry", Long.toString(seat));

            assertThat(buy()).hasStatus(HttpStatus.CONFLICT).bodyText().contains("has expired");
        } finally {
            listeners.resume("free-seat");
        }
        assertThat(tickets()).isZero();
    }

    private MvcTestResult buy() {
        return http.post().uri("/api/seats/{id}/purchase?buyer=ada", seat).exchange();
    }

    /** Waits until the rollbacks have ended. */
    private void awaitEndOf(MvcTestResult purchase) {
        await().untilAsserted(() -> assertThat(http.get().uri(timelineOf(purchase)))
                .bodyJson()
                .extractingPath("$.finished")
                .isEqualTo(true));
    }

    private static String timelineOf(MvcTestResult purchase) {
        return Objects.requireNonNull(purchase.getResponse().getHeader(HttpHeaders.LOCATION));
    }

    private void whilePaying(Runnable callback) {
        ((CallbackPaymentProvider) provider).callback = callback;
    }

    private void reserve(String buyer) {
        assertThat(http.post().uri("/api/seats/{id}/reservation?buyer={buyer}", seat, buyer))
                .hasStatusOk();
    }

    private void sellTo(String buyer) {
        jdbc.sql("insert into sale (seat_id, buyer, signature) values (:seat, :buyer, '')")
                .param("seat", seat)
                .param("buyer", buyer)
                .update();
    }

    private int tickets() {
        return count("select count(*) from sale where seat_id = :seat");
    }

    private int cents() {
        return count("select coalesce(sum(cents), 0) from payment where seat_id = :seat");
    }

    private int count(String query) {
        return jdbc.sql(query).param("seat", seat).query(Integer.class).single();
    }
}
