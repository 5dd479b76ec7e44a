package io.coordination.lock;

import io.coordination.Mutant;
import io.coordination.Mutation;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Weakens each rule for storing a minimum hold, and verifies that a test from {@link MinimumHoldTests} (the witness)
 * then fails.
 */
@Tag("mutations")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MinimumHoldMutationTests {

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(Mutation mutation, Consumer<MinimumHoldTests> witness) {
        mutation.assertDetectedWithin(1, seed -> witness.accept(new MinimumHoldTests()));
    }

    static Stream<Arguments> mutations() {
        return Stream.of(
                mutation(
                        "the hold is not written",
                        Mutant.of(LeaseHandle.class, "!minimumHold.isZero()", "minimumHold.isNegative()"),
                        MinimumHoldTests::holdOutlivesHolderThatCrashesDuringWork,
                        "kept after a crash"),
                mutation(
                        "a call with several locks writes no hold",
                        Mutant.of(
                                LeaseHandle.class,
                                "FenceableLease.forEach(lease, handle -> action",
                                "if (lease instanceof LeaseHandle) $0"),
                        MinimumHoldTests::asyncCallWritesHoldsBeforeBodyRuns,
                        "kept after a crash"),
                mutation(
                        "the hold is written before the call has all locks",
                        Mutant.of(StripedLockManager.class, "lease -> {}", "lease -> lease.storeMinimumHold()"),
                        MinimumHoldTests::noHoldIsWrittenWhileWaitingForSecondLock,
                        "no work was done"),
                mutation(
                        "a refused grant keeps its hold",
                        Mutant.of(
                                Acquirer.class,
                                "lease.closeUnused(); if (failure != null)",
                                "lease.close(); if (failure != null)"),
                        MinimumHoldTests::grantRejectedByGuardHasNoHold,
                        "no work was done"),
                mutation(
                        "a failed write is not retried",
                        Mutant.of(StoredHold.class, "/ 12", "* 12"),
                        MinimumHoldTests::failedWriteIsReportedAndRetried,
                        "retried"),
                mutation(
                        "closing does not wait for the hold",
                        Mutant.of(MinimumHolds.class, "hold.requestedUntil() == 0", "true"),
                        MinimumHoldTests::failedWriteIsReportedAndRetried,
                        "unconfirmed"),
                mutation(
                        "an expired lease is released",
                        Mutant.of(MinimumHolds.class, "!hold.canStoreKeepRemainder(now)", "true"),
                        MinimumHoldTests::expiredLeaseIsNotReleased,
                        "kept after the loss"),
                mutation(
                        "a hold renews the lease of its holder",
                        Mutant.of(Renewals.class, "grant.waiter.options.renew() && request", "request"),
                        MinimumHoldTests::holdDoesNotRenewNonRenewableLease,
                        "not renewed"),
                mutation(
                        "a longer hold is not written",
                        Mutant.of(StoredHold.class, "end != until", "until == 0"),
                        MinimumHoldTests::holdForExtendsStoredMinimumHold,
                        "extended"),
                mutation(
                        "an extended lease is handed over",
                        Mutant.of(Grant.class, "storedHold.requestedUntil() == 0", "true"),
                        MinimumHoldTests::shortenedHoldIsNotInheritedByNextHolder,
                        "not inherited"),
                mutation(
                        "a revoked hold is kept",
                        Mutant.of(ResourceLock.class, "reason != LeaseLoss.Reason.EXPIRED", "false"),
                        MinimumHoldTests::revokedHoldIsReleasedAfterLongOutage,
                        "released"),
                mutation(
                        "a release is retried for only one lease length",
                        Mutant.of(PendingReleases.class, "Math.max(now.nanos(), minimumHoldEnd)", "now.nanos()"),
                        MinimumHoldTests::revokedHoldIsReleasedAfterLongOutage,
                        "released"),
                mutation(
                        "later releases displace the release of a hold",
                        Mutant.of(PendingReleases.class, "Collections.min", "Collections.max"),
                        MinimumHoldTests::revokedHoldIsReleasedAfterLongOutage,
                        "released"),
                mutation(
                        "a shutdown drops an unconfirmed hold",
                        Mutant.of(MinimumHolds.class, "!hold.isRenewalNeeded()", "true"),
                        MinimumHoldTests::shutdownWaitsOnlyForUnconfirmedHold,
                        "waits for the hold"),
                mutation(
                        "the wall clock ends a hold",
                        Mutant.of(
                                MinimumHolds.class,
                                "!hold.canStoreKeepRemainder(now)",
                                "$0 || hold.hasElapsedByAnyClock(now)"),
                        MinimumHoldTests::wallClockJumpDoesNotEndHold,
                        "the store decides"),
                mutation(
                        "a suspended machine extends its hold",
                        Mutant.of(StoredHold.class, "now.nanosSince(since)", "now.nanos() - since.nanos()"),
                        MinimumHoldTests::wallClockJumpDoesNotEndHold,
                        "the store is queried"));
    }

    /**
     * Returns the arguments for one mutation.
     *
     * @param assertion the description of the assertion that must fail
     */
    private static Arguments mutation(
            String rule, Mutant mutant, Consumer<MinimumHoldTests> witness, String assertion) {
        return Arguments.of(new Mutation(rule, "\\[" + assertion + "].*", mutant), witness);
    }
}
