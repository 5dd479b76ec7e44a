package io.coordination.sample.rush;

/** Whether the buyers of a rush (load test) use the endpoint with the lock or the one without it. */
enum RushKind {
    WITHOUT_LOCK("purchase-without-lock"),
    WITH_LOCK("purchase-with-lock");

    private final String endpoint;

    RushKind(String endpoint) {
        this.endpoint = endpoint;
    }

    /** The path for buying a seat in this kind of rush. */
    String path(long seatId) {
        return "/api/seats/" + seatId + "/" + endpoint;
    }
}
