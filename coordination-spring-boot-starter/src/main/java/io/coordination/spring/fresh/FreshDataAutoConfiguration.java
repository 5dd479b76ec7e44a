package io.coordination.spring.fresh;

import io.coordination.spring.internal.fence.TransactionFences;
import io.coordination.spring.internal.jpa.MyBatisCacheClearer;
import io.coordination.spring.internal.jpa.PersistenceContextRefresher;
import io.coordination.spring.internal.jpa.StaleReadWarnings;
import io.coordination.spring.internal.jpa.TransactionSnapshotChecker;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Re-reads or discards the data that a thread cached before it acquired a lock. Exclude this class to disable the
 * feature and its warnings.
 */
@AutoConfiguration
@ConditionalOnClass(
        name = {
            "org.springframework.jdbc.datasource.ConnectionHolder",
            "org.springframework.transaction.support.TransactionSynchronizationManager"
        })
public final class FreshDataAutoConfiguration {

    @Bean
    StaleReadWarnings coordinationStaleReadWarnings() {
        return new StaleReadWarnings();
    }

    @Bean
    TransactionSnapshotChecker coordinationTransactionSnapshots(StaleReadWarnings warnings) {
        return new TransactionSnapshotChecker(warnings);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder"})
    static class Jpa {

        @Bean
        PersistenceContextRefresher coordinationPersistenceContexts(
                StaleReadWarnings warnings,
                TransactionSnapshotChecker snapshots,
                ObjectProvider<TransactionFences> fencing) {
            TransactionFences fences = fencing.getIfUnique();
            return new PersistenceContextRefresher(
                    warnings, snapshots, fences == null ? connection -> {} : fences::beforeRead);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"org.apache.ibatis.session.SqlSession", "org.mybatis.spring.SqlSessionHolder"})
    static class MyBatis {

        @Bean
        MyBatisCacheClearer coordinationMyBatisCacheClearer() {
            return new MyBatisCacheClearer();
        }
    }
}
