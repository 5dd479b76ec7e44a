package io.coordination.spring.internal.lifecycle;

/** The object that starts and stops a feature. As a bean, it is created at startup, even if its feature stays unused. */
@FunctionalInterface
public interface FeatureRuntime {

    /** Declares the start and the stop. Called once, when all singletons exist. */
    void register(Lifecycles lifecycles);
}
