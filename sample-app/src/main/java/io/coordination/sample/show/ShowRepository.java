package io.coordination.sample.show;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Stores and loads shows and their seats. */
@Repository
public class ShowRepository {

    private static final int SEATS_PER_ROW = 12;

    private final JdbcClient jdbc;
    private final JdbcTemplate jdbcTemplate;

    ShowRepository(JdbcClient jdbc, JdbcTemplate jdbcTemplate) {
        this.jdbc = jdbc;
        this.jdbcTemplate = jdbcTemplate;
    }

    /** Creates a show with the given number of free seats. */
    @Transactional
    public Show create(String title, int seats) {
        var keyHolder = new GeneratedKeyHolder();
        jdbc.sql("insert into show (title) values (:title)")
                .param("title", title)
                .update(keyHolder, "id");
        long showId = Objects.requireNonNull(keyHolder.getKeyAs(Long.class));
        List<Object[]> rows = IntStream.range(0, seats)
                .mapToObj(i -> new Object[] {showId, rowName(i / SEATS_PER_ROW), i % SEATS_PER_ROW + 1, i})
                .toList();
        jdbcTemplate.batchUpdate("insert into seat (show_id, row_name, seat_number, place) values (?, ?, ?, ?)", rows);
        return find(showId).orElseThrow();
    }

    /** The show and its seats; empty if there is none with this id. */
    public Optional<Show> find(long showId) {
        return jdbc.sql("select title from show where id = :id")
                .param("id", showId)
                .query(String.class)
                .optional()
                .map(title -> new Show(showId, title, seats(showId)));
    }

    /** Creates this evening's show. If two instances try concurrently, a primary key lets only one succeed. */
    @Transactional
    public void createEveningShow(String title, int seats) {
        jdbc.sql("insert into evening (only_one, show_id) values (1, :show)")
                .param("show", create(title, seats).id())
                .update();
    }

    /** This evening's show, or empty if it has not been created. */
    public Optional<Show> findEveningShow() {
        return jdbc.sql("select show_id from evening")
                .query(Long.class)
                .optional()
                .flatMap(this::find);
    }

    /** Removes a show with its seats and its sales; does nothing if there is none with this id. */
    public void remove(long showId) {
        jdbc.sql("delete from show where id = :id").param("id", showId).update();
    }

    private List<Seat> seats(long showId) {
        return jdbc.sql("""
                        select s.id, s.row_name, s.seat_number,
                               s.reserved_by is not null as reserved,
                               (select count(*) from sale where sale.seat_id = s.id) as sales
                        from seat s
                        where s.show_id = :show
                        order by s.place""")
                .param("show", showId)
                .query((row, rowNumber) -> mapSeat(row))
                .list();
    }

    private static Seat mapSeat(ResultSet row) throws SQLException {
        int sales = row.getInt("sales");
        return new Seat(
                row.getLong("id"),
                row.getString("row_name"),
                row.getInt("seat_number"),
                status(sales, row.getBoolean("reserved")),
                sales);
    }

    private static SeatStatus status(int sales, boolean reserved) {
        if (sales > 1) {
            return SeatStatus.SOLD_TWICE;
        }
        if (sales == 1) {
            return SeatStatus.SOLD;
        }
        return reserved ? SeatStatus.RESERVED : SeatStatus.FREE;
    }

    /** Returns the name of the row with the given zero-based index: A, B, ... Z, AA, AB, and so on. */
    private static String rowName(int row) {
        String last = String.valueOf((char) ('A' + row % 26));
        return row < 26 ? last : rowName(row / 26 - 1) + last;
    }
}
