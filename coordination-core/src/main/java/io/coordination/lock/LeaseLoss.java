package io.coordination.lock;

/** Describes a lease that ended before it was released. */
public record LeaseLoss(Resource resource, FencingToken token, Holder holder, Reason reason) {

    public enum Reason {
        /** The deadline passed on the holder's clock without a successful renewal. */
        EXPIRED("its deadline passed without a successful renewal"),
        /** The store reported that the resource is held by another process, or not held at all. */
        TAKEN("the store no longer has a record of it"),
        /** The lease was held for longer than {@link LockOptions#maximumHold()}. */
        MAXIMUM_HOLD("it was held for longer than its maximum hold"),
        /** The lease was ended by {@link DistributedLockManager#revoke}. */
        REVOKED("it was revoked");

        private final String description;

        Reason(String description) {
            this.description = description;
        }
    }

    String describe() {
        return "The lease on " + resource + " with token " + token + " was lost: " + reason.description + ".";
    }
}
