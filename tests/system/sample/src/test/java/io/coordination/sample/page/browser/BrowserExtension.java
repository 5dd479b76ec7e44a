package io.coordination.sample.page.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Starts one browser for all classes in a process, and looks after each test whether it complained. */
final class BrowserExtension implements TestInstancePreConstructCallback, AfterEachCallback, ParameterResolver {

    /** Static, as Surefire runs each class as a session of its own when it has several processes. */
    private static Chromium chromium;

    /**
     * Before the application starts, so that without a browser there is none. Not once for the class: Surefire does not report
     * the tests of a class that ends here.
     */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        chromium();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        assertThat(new Complaints(chromium().driver()).sinceLastAsked())
                .as("what the browser complained of")
                .isEmpty();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Page.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        String port = SpringExtension.getApplicationContext(context)
                .getEnvironment()
                .getRequiredProperty("local.server.port");
        return Page.open(chromium().driver(), "http://127.0.0.1:" + port + "/");
    }

    static synchronized Chromium chromium() {
        if (chromium == null) {
            Chromium started = Chromium.start();
            Runtime.getRuntime().addShutdownHook(new Thread(started::close));
            chromium = started;
        }
        return chromium;
    }
}
