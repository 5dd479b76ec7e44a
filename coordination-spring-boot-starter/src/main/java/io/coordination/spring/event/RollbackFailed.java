package io.coordination.spring.event;

import io.coordination.operation.RollbackReport;

/**
 * An application event: a rollback has failed or timed out, so an operator has to undo the operation by hand, unless it is
 * {@linkplain RollbackReport#isDurable durable}. Published once for each rollback, and for each further try of a durable one. Listeners may block.
 *
 * @param rollback without a failure if it has timed out; then it may still run
 */
public record RollbackFailed(RollbackReport rollback) {}
