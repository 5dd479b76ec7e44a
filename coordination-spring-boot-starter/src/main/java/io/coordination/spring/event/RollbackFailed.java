package io.coordination.spring.event;

import io.coordination.operation.RollbackReport;

/**
 * Application event published when a rollback has failed or timed out. An operator must undo the operation manually,
 * unless it is {@linkplain RollbackReport#isDurable durable}. Published once per rollback, and again for each retry of
 * a durable rollback. Listeners may block.
 *
 * @param rollback the report; it has no failure if the rollback timed out, in which case the rollback may still be
 *     running
 */
public record RollbackFailed(RollbackReport rollback) {}
