package io.coordination.sample.purchase;

/** What goes wrong in a purchase, as the visitor of the page wishes. */
enum Trouble {
    NONE,
    CARD_DECLINED,
    /** The card company answers after the time of the purchase is up, and has taken the money. */
    SLOW_PAYMENT,
    OUT_OF_PAPER,
    /** The JVM halts after the charge, before the ticket is issued. */
    CRASH_AFTER_CHARGE
}
