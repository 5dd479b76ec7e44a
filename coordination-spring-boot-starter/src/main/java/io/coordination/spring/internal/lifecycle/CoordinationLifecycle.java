package io.coordination.spring.internal.lifecycle;

import io.coordination.runtime.Workers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops one coordination component with the application, in its {@link Phases phase}. Spring waits for the
 * stop to complete, up to its timeout per shutdown phase. A context that is paused or stopped, but not closed, may be
 * restarted.
 */
public final class CoordinationLifecycle implements SmartLifecycle {

    private final int phase;

    private Runnable firstStartAction = () -> {};
    private Runnable everyStartAction = () -> {};
    private BooleanSupplier keepAliveCondition = () -> false;
    private Supplier<? extends CompletionStage<?>> pauseAction = () -> CompletableFuture.completedFuture(null);
    private Supplier<? extends CompletionStage<?>> closeAction = pauseAction;

    private StartGate gate = new StartGate();
    private final Runnable start = this::startComponent;
    private boolean hasStarted;
    private Runnable closingAction = () -> {};
    private Runnable unstartedCloseAction = () -> {};

    /** Guarded by this object. */
    private @Nullable Thread keepAliveThread;

    private volatile boolean running;
    private volatile boolean closing;

    /** Unlike {@link #running}, false while the gate holds back the start. */
    private volatile boolean isComponentRunning;

    private boolean isPauseable = true;

    CoordinationLifecycle(int phase) {
        this.phase = phase;

        gate.open();
    }

    /** Holds back the start until the gate opens. A component that has not started is not stopped either. */
    public CoordinationLifecycle behind(StartGate value) {
        gate = value;
        return this;
    }

    /** Keeps the component running while Spring pauses a cached test context. Only a stop of the context pauses it. */
    public CoordinationLifecycle ignoreTestPauses() {
        isPauseable = false;
        return this;
    }

    public CoordinationLifecycle onFirstStart(Runnable action) {
        firstStartAction = action;
        return this;
    }

    public CoordinationLifecycle onEveryStart(Runnable action) {
        everyStartAction = action;
        return this;
    }

    /**
     * Sets whether this component keeps the JVM alive after {@code main} returns. All other coordination threads are
     * daemon threads.
     */
    public CoordinationLifecycle keepAliveIf(BooleanSupplier condition) {
        keepAliveCondition = condition;
        return this;
    }

    /** Sets the action for both a pause and the close. */
    public CoordinationLifecycle onStop(Supplier<? extends CompletionStage<?>> action) {
        return onPause(action).onClose(action);
    }

    public CoordinationLifecycle onPause(Supplier<? extends CompletionStage<?>> action) {
        pauseAction = action;
        return this;
    }

    public CoordinationLifecycle onClose(Supplier<? extends CompletionStage<?>> action) {
        closeAction = action;
        return this;
    }

    /** Sets an action that runs instead of that of {@link #onClose} if the gate has held back the start. */
    public CoordinationLifecycle onCloseWithoutStart(Runnable action) {
        unstartedCloseAction = action;
        return this;
    }

    /** Sets an action that runs as soon as the application begins to close, before any phase stops. */
    public CoordinationLifecycle onClosing(Runnable action) {
        closingAction = action;
        return this;
    }

    void beginClosing() {
        closing = true;
        if (isComponentRunning) {
            closingAction.run();
        }
    }

    @Override
    public void start() {
        running = true;
        gate.pass(start);
    }

    private void startComponent() {
        isComponentRunning = true;
        if (!hasStarted) {
            firstStartAction.run();
            hasStarted = true;
        }
        everyStartAction.run();
        updateKeepAlive();
    }

    /** Evaluates the condition of {@link #keepAliveIf} again. May be called from any thread. */
    public synchronized void updateKeepAlive() {
        if (isComponentRunning && keepAliveThread == null && keepAliveCondition.getAsBoolean()) {
            keepAliveThread =
                    Workers.newThread("coordination-keep-alive", CoordinationLifecycle::sleepUntilInterrupted);
            keepAliveThread.setDaemon(false);
            keepAliveThread.start();
        } else if (!isComponentRunning && keepAliveThread != null) {
            keepAliveThread.interrupt();
            keepAliveThread = null;
        }
    }

    private static void sleepUntilInterrupted() {
        try {
            Thread.sleep(Long.MAX_VALUE);
        } catch (InterruptedException expected) {
            // The application is closing or being paused
        }
    }

    @Override
    public void stop(Runnable callback) {
        gate.withdraw(start);
        running = false;
        if (!isComponentRunning) {
            if (closing) {
                unstartedCloseAction.run();
            }
            callback.run();
            return;
        }
        isComponentRunning = false;
        updateKeepAlive();
        var unused = (closing ? closeAction : pauseAction).get().whenComplete((done, failure) -> callback.run());
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return isPauseable;
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
