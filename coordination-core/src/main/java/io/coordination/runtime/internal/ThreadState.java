package io.coordination.runtime.internal;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An object for each thread, which lives for as long as both its thread and this holder do. Use it for state that
 * outlasts a call. A web server's thread would keep the value of a {@link ThreadLocal}, and with it the classes of an
 * undeployed application. Thread-safe.
 */
public final class ThreadState<T> {

    private final Supplier<T> factory;

    /** A virtual thread ends with its task, and a weak reference for each would burden the garbage collector. */
    private final ThreadLocal<T> ofVirtualThreads;

    private final ThreadLocal<@Nullable WeakReference<T>> references = new ThreadLocal<>();

    /** Only its thread refers to a key, so the entry goes when that thread has ended. */
    private final Map<WeakReference<T>, T> values = Collections.synchronizedMap(new WeakHashMap<>());

    public ThreadState(Supplier<T> factory) {
        this.factory = factory;
        this.ofVirtualThreads = ThreadLocal.withInitial(factory);
    }

    /** Returns the object of the calling thread, and creates it if there is none. */
    public T get() {
        if (Thread.currentThread().isVirtual()) {
            return ofVirtualThreads.get();
        }
        WeakReference<T> known = references.get();
        T value = known == null ? null : known.get();
        if (value == null) {
            value = factory.get();
            WeakReference<T> reference = new WeakReference<>(value);
            values.put(reference, value);
            references.set(reference);
        }
        return value;
    }
}
