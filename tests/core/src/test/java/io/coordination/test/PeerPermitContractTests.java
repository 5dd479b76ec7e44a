package io.coordination.test;

import java.time.Duration;

class PeerPermitContractTests extends PermitContract {

    @Override
    protected StoreUnderTest newStore() {
        return new SimulatedPeers(Duration.ofSeconds(10));
    }
}
