package io.coordination.test.competition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Verifies that tests that share an application do not affect each other. Some tests run twice, so that each run checks
 * the cleanup after the other.
 */
@WithOtherInstance
class TestIsolationTests {

    private static final Resource SEAT = Resource.named("seat");

    /** Injecting the other instance here makes all tests of this class share it. */
    @BeforeAll
    static void shareOtherInstance(OtherInstance otherInstance) {
        assertThat(otherInstance).isNotNull();
    }

    @Test
    void annotatedClassesDoNotRunConcurrently() {
        assertThat(AnnotationSupport.findRepeatableAnnotations(TestIsolationTests.class, ResourceLock.class))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void previousTestLeavesNoState(String run, DistributedLockManager locks, OtherInstance otherInstance)
            throws Exception {
        otherInstance.assertLocked("seat", () -> locks.run(SEAT, lease -> {}));
        otherInstance.assertLocked("leader", "expiry", () -> locks.run(Resource.of("leader", "expiry"), lease -> {}));

        otherInstance.leads("expiry");
        otherInstance.holds("seat");
        otherInstance.disconnects();
        assertThatThrownBy(() -> locks.run(SEAT, lease -> {})).isInstanceOf(LockNotAcquiredException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void failureOnOtherInstanceThreadFailsTest(String run, DistributedLockManager locks, OtherInstance otherInstance)
            throws Exception {
        otherInstance.holds("seat").untilAsked(() -> {
            throw new java.io.IOException("out of paper");
        });
        locks.run(SEAT, lease -> {});

        assertThatThrownBy(otherInstance::reset)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("out of paper")
                .hasCauseInstanceOf(java.io.IOException.class);
    }
}
