package io.coordination.spring.metrics;

import io.coordination.operation.OperationReport;
import io.micrometer.observation.Observation;

/** Records the durations of operations unless an observation's meter handler has already recorded them. */
public interface TurnTimes {

    /** A no-op implementation for applications without a meter registry. */
    TurnTimes NONE = new TurnTimes() {
        @Override
        public String tagged(String name) {
            return name;
        }

        @Override
        public void over(OperationReport report, Observation.ContextView observationContext) {}
    };

    /**
     * {@return the name to use in tags} Once there are too many distinct names, all further ones share a single tag
     * value.
     */
    String tagged(String name);

    /**
     * Called at the end of each operation whose body has started.
     *
     * @param observationContext the context of the operation's observation, in which meter handlers store a timer
     *     sample
     */
    void over(OperationReport report, Observation.ContextView observationContext);
}
