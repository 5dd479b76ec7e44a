package io.coordination.sample.purchase;

import io.coordination.sample.show.EveningShow;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/shows")
class BooksController {

    private final JdbcClient jdbc;
    private final EveningShow eveningShow;

    BooksController(JdbcClient jdbc, EveningShow eveningShow) {
        this.jdbc = jdbc;
        this.eveningShow = eveningShow;
    }

    @GetMapping("/evening/books")
    Books evening() {
        return books(eveningShow.current().id());
    }

    /** Returns the accounting totals of a show. All totals are zero if the show does not exist. */
    @GetMapping("/{id}/books")
    Books books(@PathVariable long id) {
        return jdbc.sql("""
                        select (select count(*) from sale join seat on seat.id = sale.seat_id where seat.show_id = :show) as tickets,
                               sum(case when payment.kind = 'CHARGE' then 1 else 0 end) as charges,
                               sum(case when payment.kind = 'REFUND' then 1 else 0 end) as refunds,
                               sum(payment.cents) as cents
                        from payment join seat on seat.id = payment.seat_id
                        where seat.show_id = :show""")
                .param("show", id)
                .query((row, rowNumber) -> new Books(
                        row.getInt("tickets"),
                        row.getInt("charges"),
                        row.getInt("refunds"),
                        row.getLong("cents"),
                        Payments.PRICE_IN_CENTS))
                .single();
    }
}
