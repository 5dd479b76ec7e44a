package io.coordination.runtime;

import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Tells all observers, one after another. The exception of one is logged, and the others are told all the same. */
public final class Observers<T> {

    private static final Logger log = SanitizingLogger.named("io.coordination.runtime");

    private final List<T> all;

    /** Takes the observers in the order in which they are told. */
    public Observers(List<T> all) {
        this.all = List.copyOf(all);
    }

    /** Lets a hot path skip making its news. */
    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns when all were told. */
    public void tell(Consumer<? super T> news) {
        for (int i = 0; i < all.size(); i++) {
            T observer = all.get(i);
            try {
                news.accept(observer);
            } catch (RuntimeException | LinkageError | StackOverflowError failure) {
                log.error("An observer has failed, and the others are told all the same: {}", observer, failure);
            }
        }
    }
}
