package io.coordination.spring.internal.operation.recovery;

import io.coordination.jdbc.StoreSource;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.params.ParameterizedTest;

/** Marks a test that runs on every database, because its transactions or locks differ. Other tests run on PostgreSQL only. */
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest
@StoreSource
@interface OnEachDatabase {}
