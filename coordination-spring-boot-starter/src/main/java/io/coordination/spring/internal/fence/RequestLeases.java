package io.coordination.spring.internal.fence;

import io.coordination.lock.internal.FencingListener;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import java.util.function.Supplier;

/** A lease that outlives its request must not fence the next requests of that thread, which would fail once it is lost. */
public record RequestLeases(Supplier<FenceRuntime> fences) implements ServletRequestListener {

    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        fences.get().threadLeases().ifPresent(FencingListener.ThreadLeases::forgetFrameless);
    }
}
