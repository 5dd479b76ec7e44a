package io.coordination.benchmarks.recovery;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import java.util.Objects;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.jdbc.core.JdbcTemplate;

/** DBOS Transact with one workflow for each sale. The caller starts it directly, without a queue. */
final class DbosSales implements Seller, DisposableBean {

    /** The workflow's interface, because DBOS can proxy only interfaces. */
    public interface Checkout {
        Receipt sell(Order order);
    }

    public record CheckoutWorkflow(DBOS dbos, Sales sales) implements Checkout {

        @Override
        @Workflow
        public Receipt sell(Order order) {
            // A transactional step would also read and write its own row in the application's database
            return dbos.runStep(() -> sales.sell(order), "sell");
        }
    }

    private final DBOS dbos;
    private final Checkout checkout;
    private final JdbcTemplate jdbc;

    DbosSales(Sales sales, CompetitorPool pool) {
        dbos = new DBOS(DBOSConfig.defaults("shop").withDataSource(pool.dataSource()));
        checkout = dbos.registerProxy(Checkout.class, new CheckoutWorkflow(dbos, sales));
        jdbc = new JdbcTemplate(pool.dataSource());
        dbos.launch();
    }

    @Override
    public Receipt sell(Order order) {
        return checkout.sell(order);
    }

    @Override
    public void verify(long sales, Order lastOrder) {
        String query = "select count(*) from dbos.workflow_status where status = 'SUCCESS'";
        Ledger.verify("successful workflows", sales, Objects.requireNonNull(jdbc.queryForObject(query, Long.class)));
    }

    @Override
    public void destroy() {
        dbos.shutdown();
    }
}
