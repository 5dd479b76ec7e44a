package io.coordination.redis;

import io.coordination.test.LockManagerContract;
import io.coordination.test.StoreUnderTest;
import org.junit.jupiter.api.Tag;

@Tag("servers")
@Tag("integration")
class RedisLockManagerContractTests extends LockManagerContract {

    @Override
    protected StoreUnderTest newStore() {
        return ManualClockRedis.newStore();
    }
}
