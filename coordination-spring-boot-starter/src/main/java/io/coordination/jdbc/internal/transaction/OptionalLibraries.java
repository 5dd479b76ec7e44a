package io.coordination.jdbc.internal.transaction;

import org.springframework.util.ClassUtils;

/** The optional libraries that take part in transactions, and whether the application has them. */
final class OptionalLibraries {

    static final boolean HAS_JDBC = isPresent("org.springframework.jdbc.core.JdbcTemplate");
    static final boolean HAS_JPA = isPresent("jakarta.persistence.EntityManager")
            && isPresent("org.springframework.orm.jpa.EntityManagerHolder");
    static final boolean HAS_HIBERNATE = HAS_JPA && isPresent("org.hibernate.Session");
    static final boolean HAS_MYBATIS = isPresent("org.mybatis.spring.SqlSessionHolder");

    private OptionalLibraries() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, OptionalLibraries.class.getClassLoader());
    }
}
