package io.coordination.redis;

import io.coordination.lock.Resource;
import org.springframework.dao.TransientDataAccessResourceException;

/** Thrown for a free lock whose highest token cannot be read, because a cluster is moving its hash slot. */
final class SlotMovingException extends TransientDataAccessResourceException {

    private static final long serialVersionUID = 1;

    SlotMovingException(Resource lock) {
        super("Redis cannot grant the lock " + lock
                + " until its hash slot has moved. Try again after the resharding.");
    }
}
