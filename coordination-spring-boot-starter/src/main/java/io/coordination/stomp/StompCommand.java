package io.coordination.stomp;

/** The command in the first line of a STOMP 1.2 frame. */
enum StompCommand {
    STOMP,
    CONNECT,
    CONNECTED,
    SUBSCRIBE,
    UNSUBSCRIBE,
    SEND,
    MESSAGE,
    ACK,
    NACK,
    BEGIN,
    COMMIT,
    ABORT,
    DISCONNECT,
    RECEIPT,
    ERROR;

    boolean hasBody() {
        return this == SEND || this == MESSAGE || this == ERROR;
    }

    /** Whether headers are escaped. Frames that open a connection are not escaped, as in STOMP 1.0. */
    boolean hasEscapedHeaders() {
        return this != CONNECT && this != STOMP && this != CONNECTED;
    }
}
