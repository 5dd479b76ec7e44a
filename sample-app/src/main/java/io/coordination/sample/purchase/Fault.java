package io.coordination.sample.purchase;

/** The fault that a purchase simulates. The visitor selects it on the page. */
enum Fault {
    NONE,
    CARD_DECLINED,
    /** The payment provider charges the card after the purchase has timed out. */
    SLOW_PAYMENT,
    OUT_OF_PAPER,
    /** The JVM halts after the charge, before the ticket is issued. */
    CRASH_AFTER_CHARGE
}
