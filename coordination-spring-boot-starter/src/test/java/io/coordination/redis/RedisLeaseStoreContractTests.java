package io.coordination.redis;

import io.coordination.test.LeaseStoreContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.api.Tag;

@Tag("servers")
@Tag("integration")
class RedisLeaseStoreContractTests extends LeaseStoreContract {

    @Override
    protected StoreUnderTest newStore() {
        return ManualClockRedis.newStore();
    }
}
