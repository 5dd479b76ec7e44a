package io.coordination.jdbc;

import io.coordination.test.PermitContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcPermitContractTests extends PermitContract {

    @Parameter
    RealDatabase database;

    @Override
    protected StoreUnderTest newStore() {
        return StoppedClock.createStore(database);
    }
}
