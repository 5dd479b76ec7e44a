package io.coordination.process;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A payment service in its own process. It identifies charges by the caller's attempt id. It remembers the refund of an
 * unknown charge, and rejects that charge if it arrives later. Its database connections are not subject to faults.
 */
final class PaymentService {

    /** The request that waits for the next charge of a node, whose response is then withheld. */
    static final String HOLD_REQUEST = "hold";

    /** The request that sends the withheld response to a node. */
    static final String RELEASE_REQUEST = "release";

    private static final int MAX_REQUEST_DELAY_MILLIS = 100;
    private static final int MAX_RESPONSE_DELAY_MILLIS = 200;

    private static final String CHARGE_SQL = """
            insert into payment (attempt, order_id, seat, node, charged) values (?, ?, ?, ?, true)
            on conflict (attempt) do update set order_id = excluded.order_id, node = excluded.node
            returning refunded
            """;

    private static final String REFUND_SQL = """
            with call as (insert into refund (attempt, node) values (?, ?) returning attempt)
            insert into payment (attempt, refunded) select attempt, true from call
            on conflict (attempt) do update set refunded = true
            """;

    private record Hold(CompletableFuture<String> attempt, CountDownLatch released) {}

    private final JdbcTemplate jdbc;
    private final Map<String, Hold> holdsByNode = new ConcurrentHashMap<>();

    private PaymentService(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    public static void main(String[] arguments) throws IOException {
        SimpleCommandLinePropertySource properties = new SimpleCommandLinePropertySource(arguments);
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(properties.getProperty("spring.datasource.url"));
        PaymentService service = new PaymentService(new JdbcTemplate(pool));
        Http.serve(Integer.parseInt(properties.getProperty("payments.port")), service::handle);
        OrderingInstance.forEachLine(() -> {});
    }

    private String handle(List<String> request) throws InterruptedException {
        return switch (request.get(0)) {
            case HOLD_REQUEST -> {
                Hold hold = new Hold(new CompletableFuture<>(), new CountDownLatch(1));
                holdsByNode.put(request.get(1), hold);
                yield hold.attempt().join();
            }
            case RELEASE_REQUEST -> {
                holdsByNode.remove(request.get(1)).released().countDown();
                yield "done";
            }
            default -> chargeOrRefund(request);
        };
    }

    private String chargeOrRefund(List<String> request) throws InterruptedException {
        Object[] parameters = request.subList(1, request.size()).toArray();
        Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_REQUEST_DELAY_MILLIS));
        if (request.get(0).equals("refund")) {
            jdbc.update(REFUND_SQL, parameters);
        } else if (Boolean.TRUE.equals(jdbc.queryForObject(CHARGE_SQL, Boolean.class, parameters))) {
            throw new IllegalStateException(
                    "The charge " + request.get(1) + " is rejected: it has already been refunded.");
        } else {
            awaitReleaseIfHeld(request.get(1), request.get(4));
        }
        Thread.sleep(ThreadLocalRandom.current().nextInt(MAX_RESPONSE_DELAY_MILLIS));
        return "done";
    }

    private void awaitReleaseIfHeld(String attempt, String node) throws InterruptedException {
        Hold hold = holdsByNode.get(node);
        if (hold != null && hold.attempt().complete(attempt)) {
            hold.released().await();
        }
    }
}
