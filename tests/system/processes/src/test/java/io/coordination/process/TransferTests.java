package io.coordination.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Verifies that the total balance is preserved when two processes make random transfers, under the locks of both
 * accounts, while they are paused and killed.
 */
@EnabledOnOs(OS.LINUX)
@Tag("soak")
class TransferTests {

    private static final long OPENING_BALANCE = 1_000;
    private static final int BOOKINGS_PER_PHASE = 100;

    @Test
    @Timeout(300)
    void totalBalanceIsPreserved() throws Exception {
        try (Applications bank = new Applications("transfers")) {
            createTables(bank.jdbc);
            bank.start(BankInstance.class, "a", "b");
            bank.awaitRows("booking", BOOKINGS_PER_PHASE, "a", "b");
            // Only the second account has a later holder, so the guard must check more than the first key
            bank.assertReplacedHolderIsRefused("a", "select count(*) from booking where account = 1");
            bank.signal("b", "STOP");
            bank.awaitRows("booking", BOOKINGS_PER_PHASE, "a");
            bank.signal("b", "CONT");
            bank.awaitRows("booking", BOOKINGS_PER_PHASE, "a", "b");
            bank.kill("b");
            bank.awaitRows("booking", BOOKINGS_PER_PHASE, "a");
            bank.killAll();

            checkAccounts(bank);
        }
    }

    private static void checkAccounts(Applications bank) {
        assertThat(bank.queryLong("select sum(balance) from account"))
                .isEqualTo(BankInstance.ACCOUNTS * OPENING_BALANCE);
        assertThat(bank.jdbc.queryForList(
                        "select * from account a where balance <> ? + (select coalesce(sum(amount), 0) from booking where account = a.id)",
                        OPENING_BALANCE))
                .as("accounts whose balance does not match their bookings")
                .isEmpty();
        assertThat(
                        bank.jdbc.queryForList(
                                "select * from (select *, lag(token) over (partition by account order by id) as earlier from booking) b where token < earlier"))
                .as("bookings out of token order")
                .isEmpty();
    }

    private static void createTables(JdbcTemplate jdbc) {
        jdbc.execute("create table account (id int primary key, balance bigint not null)");
        jdbc.execute(
                "create table booking (id bigint generated always as identity, account int, amount int, token bigint, node text)");
        jdbc.update(
                "insert into account select id, ? from generate_series(0, ?) id",
                OPENING_BALANCE,
                BankInstance.ACCOUNTS - 1);
    }
}
