package io.coordination.spring.autoconfigure;

/**
 * The order in which the parts of coordination end when the application closes: the highest phase first. They start in the reverse order. All phases come after
 * everything that brings work, such as listeners, requests and the adapters of Spring Integration (half of the largest phase), and before connection factories, such as
 * those of Redis (phase 0).
 */
final class Phases {

    /** Before the schedulers of the application pause, so that no tick is claimed for them. It does not wait. */
    static final int JOBS = Integer.MAX_VALUE;

    /** Operations that are still to end may need everything below. */
    static final int OPERATIONS = Integer.MAX_VALUE / 4;

    /** Before operations: the listeners of a browser's disconnect may need them, and everything below. */
    static final int BROWSERS = OPERATIONS + 128;
    /** No recovery begins while the executor waits for running operations. */
    static final int RECOVERY = OPERATIONS + 1;

    /** Work of a leader may be an operation, takes locks and publishes messages. */
    static final int ELECTION = OPERATIONS - 128;
    /** Connections are closed while messages can still tell the others. */
    static final int CONNECTIONS_END = OPERATIONS - 255;
    /** Handlers of messages take locks. */
    static final int MESSAGES = OPERATIONS - 256;
    /** Connections listen before messages start: then the synchronizer hands over what others have said before. */
    static final int CONNECTIONS_START = OPERATIONS - 257;
    /** Everything above may send frames to browsers. Before the locks, as the short timeout for the store counts from their end. */
    static final int FRAMES = OPERATIONS - 384;
    /** Everything above may run durable operations, and end jobs. */
    static final int JOURNAL = OPERATIONS - 448;

    /** Leases are given back while there are links. */
    static final int LOCKS = OPERATIONS - 512;

    static final int PEERS = LOCKS - 1024;

    private Phases() {}
}
