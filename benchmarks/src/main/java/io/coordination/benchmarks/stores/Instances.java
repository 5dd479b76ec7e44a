package io.coordination.benchmarks.stores;

import java.util.ArrayList;
import java.util.List;

/** Starts instances, and closes them together. */
public final class Instances implements AutoCloseable {

    private final List<Instance> started = new ArrayList<>();

    public Instance start(List<String> properties, Class<?>... beans) {
        Instance instance = new Instance(properties, beans);
        started.add(instance);
        return instance;
    }

    @Override
    public void close() {
        started.forEach(Instance::close);
    }
}
