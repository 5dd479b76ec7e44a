package io.coordination.redis;

import io.coordination.test.PermitContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.api.Tag;

@Tag("servers")
@Tag("integration")
class RedisPermitContractTests extends PermitContract {

    @Override
    protected StoreUnderTest newStore() {
        return ManualClockRedis.newStore();
    }
}
