package io.coordination.sample.sale;

/** The outcome of an attempt to buy, reserve or release a seat. */
public sealed interface SaleOutcome {

    /** The request succeeded. */
    record Done(long seatId, String buyer) implements SaleOutcome {}

    /** The seat is sold, or reserved for another buyer. */
    record Refused(String reason) implements SaleOutcome {}

    record NoSuchSeat(long seatId) implements SaleOutcome {

        public String reason() {
            return "There is no seat " + seatId + ".";
        }
    }
}
