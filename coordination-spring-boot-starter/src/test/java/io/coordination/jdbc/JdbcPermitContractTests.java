package io.coordination.jdbc;

import io.coordination.test.PermitContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource
class JdbcPermitContractTests extends PermitContract {

    @Parameter
    RealDatabase database;

    @Override
    protected StoreUnderTest newStore() {
        return StoppedClock.createStore(database);
    }
}
