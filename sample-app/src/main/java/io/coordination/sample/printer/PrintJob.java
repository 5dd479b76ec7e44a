package io.coordination.sample.printer;

import io.coordination.operation.Priority;
import java.util.List;

/**
 * A document to print.
 *
 * @param after the documents that must be printed first
 */
record PrintJob(String document, Priority priority, List<String> after) {

    /** The burst, in the order in which it is submitted. */
    static final List<PrintJob> BURST = List.of(
            new PrintJob("posters", Priority.LOW, List.of()),
            new PrintJob("invoices", Priority.MEDIUM, List.of()),
            new PrintJob("envelopes", Priority.HIGH, List.of("tickets")),
            new PrintJob("tickets", Priority.HIGH, List.of()),
            new PrintJob("safety notice", Priority.CRITICAL, List.of()));

    /** Keeps the printer busy while the burst arrives. */
    static final PrintJob FIRST = new PrintJob("programmes", Priority.MEDIUM, List.of());
}
