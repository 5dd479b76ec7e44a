package io.coordination.spring.internal.fence;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.spring.internal.fence.TransactionFences.Use;
import io.coordination.spring.internal.transaction.DeclaredTransactions;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Checks annotated methods against what {@link TransactionFences} can do. */
public final class JdbcMethodFencing implements MethodFencing {

    private final TransactionFences fences;
    private final ListableBeanFactory beans;
    private final DeclaredTransactions transactions;

    public JdbcMethodFencing(TransactionFences fences, ListableBeanFactory beans) {
        this.fences = fences;
        this.beans = beans;
        this.transactions = new DeclaredTransactions(beans);
    }

    @Override
    public void validate(FencedMethod method, List<String> problems) {
        TransactionAttribute attribute = transactions.find(method.method(), method.targetClass());
        boolean writes = attribute != null && !attribute.isReadOnly();
        if (!writes && !method.isRequired()) {
            return;
        }
        String obstacle = findObstacle(method, attribute != null);
        if (obstacle != null) {
            method.reportObstacle(obstacle, problems);
        }
    }

    private @Nullable String findObstacle(FencedMethod method, boolean isTransactional) {
        if (method.isPublisher() || method.isCoroutine() && isTransactional) {
            return "reactive transactions cannot be fenced.";
        }
        if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length == 0) {
            return "only JDBC and JPA transactions can be fenced, and there is no DataSource.";
        }
        if (fences.threadLeases().isEmpty()) {
            return "only the starter's own DistributedLockManager fences transactions.";
        }
        return fences.raiser().database.findObstacle();
    }

    @Override
    public void declareUnfenced(String lockName) {
        fences.unfencedNames.add(lockName);
    }

    @Override
    public Supplier<Runnable> aroundCalls(Method method, Class<?> targetClass) {
        TransactionAttribute attribute = transactions.find(method, targetClass);
        Use use = attribute != null && DeclaredTransactions.suspendsCallers(attribute) ? Use.OUTSIDE : Use.UNTIL_COMMIT;
        return () -> {
            ThreadTransaction callers = ThreadTransaction.open();
            AtomicReference<Use> next = callers == null ? new AtomicReference<>() : TransactionFences.nextUse(callers);
            next.set(use);
            return () -> next.set(Use.FROM_CODE);
        };
    }
}
