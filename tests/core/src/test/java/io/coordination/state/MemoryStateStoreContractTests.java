package io.coordination.state;

import io.coordination.test.SharedStateStoreContract;

class MemoryStateStoreContractTests extends SharedStateStoreContract {

    private final MemoryStateStore store = new MemoryStateStore();

    @Override
    protected SharedStateStore store() {
        return store;
    }
}
