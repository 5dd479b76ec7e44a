package io.coordination.spring.page;

import io.coordination.Internal;
import io.coordination.jdbc.internal.transaction.AfterEnd;
import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.jdbc.internal.transaction.TransactionTracker;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Tracks the outermost transaction of each thread, because Spring exposes a transaction only to its own thread.
 *
 * @hidden
 */
@Internal
public final class OpenTransactions implements BeanPostProcessor {
    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.TransactionExecution", OpenTransactions.class.getClassLoader());

    private final Map<Thread, String> transactionsByThread = new ConcurrentHashMap<>();

    /** Creates a post-processor that listens to all transaction managers created after it. */
    public OpenTransactions() {}

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (HAS_TRANSACTIONS) {
            Listener.addTo(bean, transactionsByThread);
        }
        return bean;
    }

    @Nullable
    String transactionNameOf(Thread thread) {
        return transactionsByThread.get(thread);
    }

    /** A separate class, because Spring's transaction support is an optional dependency. */
    private record Listener(Map<Thread, String> open) implements TransactionTracker.Participant {
        static void addTo(Object bean, Map<Thread, String> transactionsByThread) {
            if (bean instanceof PlatformTransactionManager && bean instanceof ConfigurableTransactionManager manager) {
                TransactionTracker.attachTo(manager).add(new Listener(transactionsByThread));
            }
        }

        @Override
        public void afterBegin(ThreadTransaction transaction) {
            Thread thread = Thread.currentThread();
            if (open.putIfAbsent(thread, transaction.name().isEmpty() ? "without a name" : transaction.name())
                    == null) {
                transaction.register(new AfterEnd(() -> open.remove(thread)));
            }
        }
    }
}
