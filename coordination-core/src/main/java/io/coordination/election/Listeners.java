package io.coordination.election;

import io.coordination.runtime.EffectQueue;
import io.coordination.runtime.RunningBody;
import io.coordination.runtime.SanitizingLogger;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Tells each listener what happens, in order. A listener that hangs does not delay the others. */
final class Listeners implements ElectionObserver {

    private static final Logger log = SanitizingLogger.named("io.coordination.election");

    /** So much news may wait for one listener. Further news is dropped. */
    private static final int MOST_UNTOLD = 10_000;

    private final Executor executor;
    private final List<Registration> all = new CopyOnWriteArrayList<>();

    Listeners(Executor executor) {
        this.executor = executor;
    }

    Registration add(LeadershipListener listener) {
        Registration told = new Registration(listener);
        all.add(told);
        return told;
    }

    @Override
    public void leader(String group, @Nullable Leader leader) {
        all.forEach(listener -> listener.tell(each -> each.changed(group, leader), () -> {}));
    }

    List<Registration> all() {
        return all;
    }

    /** Runs code of users where listeners run; on this thread if the executor refuses. */
    void execute(Runnable task) {
        try {
            executor.execute(task);
        } catch (RuntimeException | Error refused) {
            log.error("There is no thread for listeners: they are told on this one.", refused);
            task.run();
        }
    }

    final class Registration {

        private final LeadershipListener listener;
        private final EffectQueue news = new EffectQueue();
        private final AtomicInteger untold = new AtomicInteger();

        /** The call of the listener that runs now; null if there is none. */
        private volatile @Nullable RunningBody running;

        Registration(LeadershipListener listener) {
            this.listener = listener;
        }

        /** Whether the listener has called {@link System#exit}, and so never returns. */
        boolean isExiting() {
            RunningBody call = running;
            return call != null && call.isExiting();
        }

        /** @param afterwards runs in any case, when the listener has returned or will not be told */
        void tell(Consumer<LeadershipListener> what, Runnable afterwards) {
            if (untold.incrementAndGet() > MOST_UNTOLD) {
                untold.decrementAndGet();
                log.error("{} does not return, and is not told who leads any more.", listener);
                afterwards.run();
                return;
            }
            news.add(() -> {
                untold.decrementAndGet();
                running = new RunningBody();
                try {
                    what.accept(listener);
                } catch (Throwable failure) {
                    log.error(
                            "{} has failed when it was told who leads. Others are told all the same.",
                            listener,
                            failure);
                }
                running = null;
                afterwards.run();
            });
            execute(news::run);
        }
    }
}
