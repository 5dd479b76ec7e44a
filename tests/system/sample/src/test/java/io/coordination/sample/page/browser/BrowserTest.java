package io.coordination.sample.page.browser;

import io.coordination.sample.BoxOfficeTest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.test.context.TestPropertySource;

/**
 * A browser test. A parameter of type {@link BoxOfficePage} receives the freshly loaded page. Any browser error or
 * warning fails the test.
 *
 * <p>These tests share a separate application, because other tests hold locks that would appear on the page.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BrowserExtension.class)
@BoxOfficeTest
@TestPropertySource(
        properties = {"spring.datasource.url=jdbc:h2:mem:browser-tests;DB_CLOSE_DELAY=-1", "box-office.print-time=100ms"
        })
@interface BrowserTest {}
