package io.coordination.test.competition;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Provides an {@link OtherInstance} as a parameter to the test methods of a class.
 *
 * <pre>{@code
 * @SpringBootTest
 * @WithOtherInstance
 * class OrderTests {
 *
 *     @Test
 *     void lockedOrderIsNotShipped(@Autowired Orders orders, OtherInstance other) {
 *         other.holds("order", 17);
 *
 *         assertThatThrownBy(() -> orders.ship(17)).isInstanceOf(LockNotAcquiredException.class);
 *     }
 * }
 * }</pre>
 *
 * <p>With Spring, an in-memory store replaces the configured lock store, and the application opens no links to the
 * configured instances. The other instance is also available as a bean. Without Spring, pass the
 * {@code DistributedLockManager}, which is also provided as a parameter, to the code under test.
 *
 * <p>After each test, the other instance releases everything that it holds. Tests of annotated classes do not run
 * concurrently.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(OtherInstanceExtension.class)
@ResourceLock("io.coordination.test.competition.OtherInstance")
public @interface WithOtherInstance {}
