package io.coordination.test;

class LocalPermitContractTests extends PermitContract {

    @Override
    protected StoreUnderTest newStore() {
        return new LocalStore();
    }
}
