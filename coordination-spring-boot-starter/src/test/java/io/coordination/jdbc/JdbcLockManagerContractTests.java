package io.coordination.jdbc;

import io.coordination.test.LockManagerContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource
class JdbcLockManagerContractTests extends LockManagerContract {

    @Parameter
    RealDatabase database;

    @Override
    protected StoreUnderTest newStore() {
        return StoppedClock.createStore(database);
    }
}
