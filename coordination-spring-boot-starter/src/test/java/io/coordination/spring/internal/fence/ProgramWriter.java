package io.coordination.spring.internal.fence;

import io.coordination.spring.internal.transaction.Shop;
import java.util.List;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.mybatis.spring.SqlSessionTemplate;
import org.mybatis.spring.transaction.SpringManagedTransactionFactory;

/**
 * The library with which a {@link LockedProgram} inserts its tags.
 *
 * @param isBuffered whether it holds the writes of a transaction back
 */
record ProgramWriter(TagMapper mapper, boolean isBuffered) {

    interface TagMapper {

        @Insert("insert into tag values (#{param1}, #{param2})")
        void insert(long account, int name);
    }

    static List<ProgramWriter> all(Shop shop) {
        Configuration configuration = new Configuration(
                new Environment("shop", new SpringManagedTransactionFactory(), shop.bean(DataSource.class)));
        configuration.addMapper(TagMapper.class);
        SqlSessionFactory sessions = new SqlSessionFactoryBuilder().build(configuration);
        return List.of(
                new ProgramWriter(
                        (account, name) -> shop.jdbc.update("insert into tag values (?, ?)", account, name), false),
                new ProgramWriter(new SqlSessionTemplate(sessions).getMapper(TagMapper.class), false),
                new ProgramWriter(
                        new SqlSessionTemplate(sessions, ExecutorType.BATCH).getMapper(TagMapper.class), true));
    }
}
