package io.coordination.sample.purchase;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The accounting totals of a show.
 *
 * @param tickets the number of issued tickets
 * @param charges the number of charges
 * @param refunds the number of refunds
 * @param cents the revenue after refunds
 * @param price the price of a ticket, in cents
 */
record Books(int tickets, int charges, int refunds, long cents, int price) {

    /** Whether the revenue matches the number of tickets. */
    @JsonProperty
    boolean balanced() {
        return cents == (long) tickets * price;
    }
}
