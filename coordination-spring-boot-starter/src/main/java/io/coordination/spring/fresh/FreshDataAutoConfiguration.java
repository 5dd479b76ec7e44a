package io.coordination.spring.fresh;

import io.coordination.spring.internal.fence.FenceRuntime;
import io.coordination.spring.internal.jpa.DetachedArguments;
import io.coordination.spring.internal.jpa.MyBatisCacheClearer;
import io.coordination.spring.internal.jpa.PersistenceContextRefresher;
import io.coordination.spring.internal.jpa.SecondLevelCacheBypass;
import io.coordination.spring.internal.jpa.StaleReadWarnings;
import io.coordination.spring.internal.jpa.TransactionSnapshotChecker;
import jakarta.persistence.EntityManagerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Re-reads or discards the data that a thread cached before it acquired a lock. Exclude this class to disable the
 * feature and its warnings.
 *
 * <p>It applies to the annotations, {@code run}, {@code call}, {@code callAsync}, {@code acquire}, {@code tryAcquire},
 * {@code Lease.enter}, the adapters, and operations with a lock. The logger {@code io.coordination.lock} warns of stale
 * data once for each method, and within a transaction only at its end. It also warns of a detached entity as an
 * argument, unless that is a {@code @RequestBody}.
 *
 * <p>An entity cannot be re-read if its query fails, as for the result class of a native query, or while a result is
 * streamed on the same MySQL connection. The next {@code find} tries again, and a write first compares it with its row.
 */
@AutoConfiguration
@ConditionalOnClass(
        name = {
            "org.springframework.jdbc.datasource.ConnectionHolder",
            "org.springframework.transaction.support.TransactionSynchronizationManager"
        })
public final class FreshDataAutoConfiguration {

    @Bean
    TransactionSnapshotChecker coordinationTransactionSnapshots() {
        return new TransactionSnapshotChecker(new StaleReadWarnings());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"jakarta.persistence.EntityManager", "org.springframework.orm.jpa.EntityManagerHolder"})
    static class Jpa {

        @Bean
        PersistenceContextRefresher coordinationPersistenceContexts(
                TransactionSnapshotChecker snapshots, ObjectProvider<FenceRuntime> fencing) {
            FenceRuntime fences = fencing.getIfUnique();
            return new PersistenceContextRefresher(
                    snapshots.warnings(), snapshots, fences == null ? connection -> {} : fences::beforeRead);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(
            name = {
                "jakarta.persistence.EntityManager",
                "org.hibernate.Session",
                "org.springframework.orm.jpa.EntityManagerHolder"
            })
    static class Hibernate {

        @Bean
        SecondLevelCacheBypass coordinationSecondLevelCacheBypass(ListableBeanFactory beans) {
            return new SecondLevelCacheBypass(beans);
        }

        @Bean
        DetachedArguments coordinationDetachedArguments(ObjectProvider<EntityManagerFactory> factories) {
            return new DetachedArguments(factories);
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
