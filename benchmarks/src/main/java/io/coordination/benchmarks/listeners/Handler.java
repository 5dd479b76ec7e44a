package io.coordination.benchmarks.listeners;

import org.springframework.jdbc.core.JdbcTemplate;

/** The statements that handle one order. */
enum Handler {
    INSERT("one insert") {
        @Override
        void run(JdbcTemplate jdbc, Order order) {
            jdbc.update(INSERT_SHIPMENT, order.id(), "unknown");
        }
    },
    READ_AND_INSERT("a read and an insert") {
        @Override
        void run(JdbcTemplate jdbc, Order order) {
            String address = jdbc.queryForObject("select address from orders where id = ?", String.class, order.id());
            jdbc.update(INSERT_SHIPMENT, order.id(), address);
        }
    };

    private static final String INSERT_SHIPMENT = "insert into shipment (order_id, address) values (?, ?)";

    final String label;

    Handler(String label) {
        this.label = label;
    }

    abstract void run(JdbcTemplate jdbc, Order order);
}
