package io.coordination.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.BlockingLeaseStore;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import io.coordination.redis.RedisLeaseStore;
import io.coordination.support.server.RealRedis;
import io.coordination.time.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A request that reaches the store after its sender has given up must not block the lock. */
@Tag("system")
@Timeout(120)
class LateRequestTests {

    private static final Resource SEAT = Resource.of("seat", "12");
    private static final Pattern PORT = Pattern.compile(":(\\d+)/");

    enum Call {
        ACQUIRE,
        SEARCH_PERMIT,
        REACQUIRE,
        RENEW
    }

    private static LeaseRequest request(String node, Duration lease, @Nullable Permit permit) {
        LeaseRequest request = LeaseStoreFixture.request(SEAT, node);
        return new LeaseRequest(
                SEAT,
                request.ticket(),
                lease,
                request.holder(),
                new Moment(System.nanoTime(), System.currentTimeMillis() * 1_000),
                permit);
    }

    private static void verify(Call call, BlockingLeaseStore store, HoldingRelay relay) throws Exception {
        Duration hour = Duration.ofHours(1);
        LeaseRequest expired =
                request("holder", Duration.ofMillis(1), call == Call.SEARCH_PERMIT ? new Permit(SEAT, 0, 1) : null);
        store.acquire(expired);
        store.renew(expired);
        store.reacquire(LeaseStoreFixture.request(SEAT, "nobody").ticket(), expired);
        if (call == Call.ACQUIRE) {
            store.release(SEAT, expired.ticket());
        }
        LeaseRequest late = request("holder", hour, expired.permit());
        relay.hold("holder");

        assertThatThrownBy(() -> {
                    switch (call) {
                        case ACQUIRE, SEARCH_PERMIT -> store.acquire(late);
                        case REACQUIRE -> store.reacquire(expired.ticket(), late);
                        case RENEW ->
                            store.renew(new LeaseRequest(SEAT, expired.ticket(), hour, late.holder(), late.sentAt()));
                    }
                })
                .isInstanceOfAny(SQLException.class, DataAccessException.class);
        relay.deliver();

        assertThat(store.acquire(request("next", hour, null))).isInstanceOf(AcquireAnswer.Granted.class);
    }

    static Stream<Arguments> databaseCalls() {
        return Stream.concat(
                Stream.of(RealDatabase.POSTGRESQL, RealDatabase.MARIADB)
                        .flatMap(database -> Stream.of(Call.values()).map(call -> Arguments.of(database, call))),
                Stream.of(Arguments.of(RealDatabase.MYSQL, Call.ACQUIRE)));
    }

    @ParameterizedTest
    @MethodSource("databaseCalls")
    void databaseRefusesIt(RealDatabase database, Call call) throws Exception {
        LockTable table = StoppedClock.newTable(database.dataSource());
        Matcher port = PORT.matcher(database.url());
        assertThat(port.find()).isTrue();
        try (HoldingRelay relay = new HoldingRelay(Integer.parseInt(port.group(1)))) {
            DataSource relayed = new DriverManagerDataSource(port.replaceFirst(":" + relay.port() + "/")
                    + (database == RealDatabase.MYSQL ? "&sslMode=DISABLED" : ""));
            verify(call, new JdbcLeaseStore(relayed, table, Duration.ofSeconds(2), null), relay);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ACQUIRE", "RENEW"})
    void redisRefusesIt(Call call) throws Exception {
        try (HoldingRelay relay = new HoldingRelay(RealRedis.connections().getPort())) {
            LettuceConnectionFactory relayed = new LettuceConnectionFactory("localhost", relay.port());
            relayed.start();
            try (RedisLeaseStore store = new RedisLeaseStore(relayed, "late:" + call, 0)) {
                verify(call, store, relay);
            } finally {
                relayed.destroy();
            }
        }
    }
}
