package io.coordination.sample.show;

/** The status of a seat. */
public enum SeatStatus {
    FREE,
    RESERVED,
    SOLD,
    /** Sold more than once. The lock prevents this. */
    SOLD_TWICE
}
