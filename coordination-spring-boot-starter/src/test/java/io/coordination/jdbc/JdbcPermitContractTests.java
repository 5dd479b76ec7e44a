package io.coordination.jdbc;

import io.coordination.test.PermitContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.api.Nested;

class JdbcPermitContractTests {

    @Nested
    class InH2 extends PermitContract {

        @Override
        protected StoreUnderTest newStore() {
            return StoppedClock.in(RealDatabase.H2);
        }
    }

    @Nested
    class InPostgres extends PermitContract {

        @Override
        protected StoreUnderTest newStore() {
            return StoppedClock.in(RealDatabase.POSTGRESQL);
        }
    }

    @Nested
    class InMariaDb extends PermitContract {

        @Override
        protected StoreUnderTest newStore() {
            return StoppedClock.in(RealDatabase.MARIADB);
        }
    }
}
