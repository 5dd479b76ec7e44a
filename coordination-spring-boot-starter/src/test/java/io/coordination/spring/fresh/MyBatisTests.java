package io.coordination.spring.fresh;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mybatis.spring.SqlSessionTemplate;
import org.mybatis.spring.transaction.SpringManagedTransactionFactory;

@ExtendWith(Bank.CloseApplications.class)
class MyBatisTests {

    interface Wallets {
        @Select("select balance from Wallet where id = #{id}")
        int balance(long id);
    }

    @Test
    void repeatedQueryInOuterTransactionIsFreshInsideLock() {
        Bank bank = Bank.on(Database.POSTGRESQL);
        long id = bank.wallet();
        var configuration = new org.apache.ibatis.session.Configuration(
                new Environment("bank", new SpringManagedTransactionFactory(), bank.pool));
        configuration.addMapper(Wallets.class);
        Wallets wallets =
                new SqlSessionTemplate(new SqlSessionFactoryBuilder().build(configuration)).getMapper(Wallets.class);
        bank.inTransaction(() -> {
            wallets.balance(id);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            assertThat(wallets.balance(id)).as("from the cache").isZero();
            bank.service.locked(id, () -> assertThat(wallets.balance(id)).isEqualTo(10));
        });
    }
}
