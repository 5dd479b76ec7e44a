package io.coordination.compatibility.data;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.lock.FencingToken;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A sample of the highest fencing tokens that the fencing guard has recorded. */
final class FenceSample {

    private static final long HIGHEST_TOKEN = Long.MAX_VALUE - 1_024;

    private FenceSample() {}

    static void recordHighestTokens(Product product) {
        LockSamples.RESOURCES.forEach(resource -> checkToken(product, resource, HIGHEST_TOKEN));
    }

    static void assertKept(Product product) {
        for (Resource resource : LockSamples.RESOURCES) {
            assertThatThrownBy(() -> checkToken(product, resource, HIGHEST_TOKEN - 1))
                    .as("write to " + resource + " with an older token")
                    .isInstanceOf(StaleTokenException.class);
            assertThatCode(() -> checkToken(product, resource, HIGHEST_TOKEN))
                    .as("write to " + resource + " with the same token")
                    .doesNotThrowAnyException();
        }
    }

    private static void checkToken(Product product, Resource resource, long token) {
        new TransactionTemplate(new DataSourceTransactionManager(product.database()))
                .executeWithoutResult(transaction -> product.guard().check(resource, new FencingToken(token)));
    }
}
