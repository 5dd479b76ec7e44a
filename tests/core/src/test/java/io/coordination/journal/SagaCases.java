package io.coordination.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.coordination.journal.Script.RollbackCall;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.operation.Operation;
import org.junit.jupiter.api.Test;

/** Cases in which durable operations are nested in other operations. */
abstract class SagaCases extends Scenario {

    private void scriptThreeSteps() {
        script.runOnce("owner runs steps", () -> {
            owner.reserve(ORDER);
            owner.charge(ORDER);
            owner.ship(ORDER);
        });
    }

    @Test
    void outerOperationNeedNotBeDurable() {
        scriptThreeSteps();

        pauseAt(
                "owner ships",
                () -> owner.run(Operation.of("plain-saga", context -> {
                    owner.reach("runs steps");
                    return "done";
                })));

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("ship", "charge", "reserve");
    }

    @Test
    void failureWithoutCrashRollsBackEachStepOnce() {
        scriptThreeSteps();
        script.runOnce("owner ships", Script::fail);

        assertThatThrownBy(() -> owner.saga(ORDER)).hasMessage("Failed on purpose");

        assertThat(awaitFinalRollbacks())
                .extracting(RollbackCall::step)
                .containsExactlyInAnyOrder("ship", "charge", "reserve", "saga");
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
    }

    @Test
    void survivorFinishesRollbackAfterCrash() {
        scriptThreeSteps();
        script.runOnce("owner ships", Script::fail);

        pauseAt("owner after write", () -> owner.saga(ORDER));

        assertThat(awaitRecovery())
                .extracting(RollbackCall::node, RollbackCall::step)
                .containsExactly(
                        tuple("owner", "ship"),
                        tuple("survivor", "charge"),
                        tuple("survivor", "reserve"),
                        tuple("survivor", "saga"));
    }

    @Test
    void onlyFailedStepOfSuccessfulSagaIsRolledBack() {
        script.runOnce("owner charges", Script::fail);
        script.runOnce("owner refunds", Script::fail);
        script.runOnce("owner runs steps", () -> {
            owner.reserve(ORDER);
            assertThatThrownBy(() -> owner.charge(ORDER)).hasMessage("Failed on purpose");
            owner.ship(ORDER);
        });

        owner.saga(ORDER);

        assertThat(awaitStuck(stuck -> true).steps()).containsExactly("charge");
        assertThat(awaitFinalRollbacks()).extracting(RollbackCall::step).containsExactly("charge", "charge");
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
    }

    @Test
    void stepWithStoredResultIsNotRolledBackWithSaga() {
        survivor.charge(ORDER);
        scriptThreeSteps();

        pauseAt("owner ships", () -> owner.saga(ORDER));

        assertThat(awaitRecovery()).extracting(RollbackCall::step).containsExactly("ship", "reserve", "saga");
        assertThat(survivor.charge(ORDER)).isEqualTo("survivor");
        assertThat(script.count("survivor charges")).isOne();
    }

    @Test
    void lockOfFinishedStepProtectsWholeSaga() throws InterruptedException {
        Resource seat = Resource.of("seat", "1");
        survivor.stopScans();
        script.runOnce("owner runs steps", () -> {
            owner.run(owner.operation("charge", ORDER, "charges").withLock(seat, LockOptions.defaults()));
            owner.ship(ORDER);
        });
        pauseAt("owner ships", () -> owner.saga(ORDER));
        advance(ScriptedInstance.SETTINGS.lease().plusSeconds(1));

        survivor.locks.run(
                seat,
                lease -> assertThat(script.rollbacks)
                        .extracting(RollbackCall::step)
                        .containsExactly("ship", "charge", "saga"));
    }
}
