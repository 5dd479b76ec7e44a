package io.coordination.sample.purchase;

import io.coordination.sample.sale.SaleOutcome;
import io.coordination.sample.sale.SaleOutcome.NoSuchSeat;
import io.coordination.sample.sale.SaleOutcome.Refused;
import org.springframework.http.HttpStatus;

/** Thrown when a step of a purchase fails. The message is shown to the buyer. */
final class PurchaseRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final HttpStatus status;

    PurchaseRefusedException(HttpStatus status, String message) {
        super(message);
        this.status = status;
    }

    HttpStatus status() {
        return status;
    }

    /** Fails the step, and therefore the purchase, unless the buyer got the seat. */
    static void throwUnlessSuccessful(SaleOutcome outcome) {
        if (outcome instanceof Refused refused) {
            throw new PurchaseRefusedException(HttpStatus.CONFLICT, refused.reason());
        }
        if (outcome instanceof NoSuchSeat noSuchSeat) {
            throw new PurchaseRefusedException(HttpStatus.NOT_FOUND, noSuchSeat.reason());
        }
    }
}
