package io.coordination.sample.booking;

import io.coordination.sample.instance.Instances;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/** Stands for the card and the printer of the booking, and keeps its latest steps for the page. */
@Repository
class BookingRepository {

    private static final int MAX_STEPS = 10;

    private final JdbcClient jdbc;
    private final Instances instances;

    BookingRepository(JdbcClient jdbc, Instances instances) {
        this.jdbc = jdbc;
        this.instances = instances;
    }

    /** The circumstances that the guard and the actions find. */
    record Conditions(boolean cardValid, boolean paper) {}

    enum Kind {
        RAN,
        FAILED,
        UNDONE,
        RESULT
    }

    record Step(Kind kind, String text, String instance) {}

    Conditions conditions() {
        return jdbc.sql("select card_valid, paper from booking")
                .query(Conditions.class)
                .single();
    }

    void setConditions(Conditions conditions) {
        jdbc.sql("update booking set card_valid = :cardValid, paper = :paper")
                .paramSource(conditions)
                .update();
    }

    int chargedEuros() {
        return jdbc.sql("select charged_euros from booking")
                .query(Integer.class)
                .single();
    }

    void addToCharge(int euros) {
        jdbc.sql("update booking set charged_euros = charged_euros + :euros")
                .param("euros", euros)
                .update();
    }

    List<Step> steps() {
        return jdbc.sql("select kind, text, instance from booking_step order by id")
                .query(Step.class)
                .list();
    }

    void addStep(Kind kind, String text) {
        jdbc.sql("insert into booking_step (kind, text, instance) values (?, ?, ?)")
                .params(kind.name(), text, instances.self())
                .update();
        jdbc.sql("delete from booking_step where id <= (select max(id) from booking_step) - :kept")
                .param("kept", MAX_STEPS)
                .update();
    }
}
