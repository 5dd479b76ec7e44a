package io.coordination.sample;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** The threads of one instance. When several instances share a JVM, the group shows which instance wrote a log line. */
final class InstanceThreadGroup extends ThreadGroup {

    InstanceThreadGroup(String instanceName) {
        super(instanceName);
    }

    /** The name of the current thread's instance, or a dash if it has none. */
    static String current() {
        return Thread.currentThread().getThreadGroup() instanceof InstanceThreadGroup group ? group.getName() : "-";
    }

    /** Runs the task on a new thread of this group, and returns its result. */
    <T> T call(Callable<T> task) throws InterruptedException {
        var result = new FutureTask<>(task);
        new Thread(this, result, getName()).start();
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("The instance \"" + getName() + "\" did not start.", e.getCause());
        }
    }
}
