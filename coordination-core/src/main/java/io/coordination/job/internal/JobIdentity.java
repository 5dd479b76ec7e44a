package io.coordination.job.internal;

import java.util.Set;

/**
 * The names under which a job may be stored. A job that has its lock to itself starts under the name of the lock, and
 * one that shares it starts under a name that includes its method.
 *
 * @param methodName the name that includes the method
 * @param otherMethodNames those names of the other jobs with this lock
 * @param hasDistinctSchedules whether none of the other jobs has one of this job's schedules
 */
public record JobIdentity(String lock, String methodName, Set<String> otherMethodNames, boolean hasDistinctSchedules) {

    /** Returns the identity of a job that has no method, and so has only one name. */
    public static JobIdentity of(String name) {
        return new JobIdentity(name, name, Set.of(), true);
    }

    public boolean sharesLock() {
        return !otherMethodNames.isEmpty();
    }

    /** Returns the name of the job unless the store has it under its other name. */
    public String defaultName() {
        return sharesLock() ? methodName : lock;
    }
}
