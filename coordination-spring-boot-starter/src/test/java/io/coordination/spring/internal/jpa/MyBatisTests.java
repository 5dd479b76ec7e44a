package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mybatis.spring.SqlSessionTemplate;
import org.mybatis.spring.transaction.SpringManagedTransactionFactory;

@ExtendWith(Bank.CloseApplications.class)
@Tag("integration")
class MyBatisTests {

    interface WalletMapper {
        @Select("select balance from Wallet where id = #{id}")
        int balance(long id);
    }

    @Test
    void repeatedQueryInOuterTransactionIsFreshInsideLock() {
        Bank bank = Bank.forDatabase(Database.POSTGRESQL);
        long id = bank.wallet();
        var configuration = new org.apache.ibatis.session.Configuration(
                new Environment("bank", new SpringManagedTransactionFactory(), bank.pool));
        configuration.addMapper(WalletMapper.class);
        WalletMapper mapper = new SqlSessionTemplate(new SqlSessionFactoryBuilder().build(configuration))
                .getMapper(WalletMapper.class);
        bank.inTransaction(() -> {
            mapper.balance(id);
            bank.withCommittedWallet(id, wallet -> wallet.balance = 10);
            assertThat(mapper.balance(id)).as("from the cache").isZero();
            bank.service.runLocked(id, () -> assertThat(mapper.balance(id)).isEqualTo(10));
        });
    }
}
