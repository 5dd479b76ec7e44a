package io.coordination.journal;

import io.coordination.jdbc.StoreSource;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.params.ParameterizedTest;

/** For cases in which SQL or locking differs. Other tests run on PostgreSQL. */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@StoreSource
@interface OnEachDatabase {}
