package io.coordination;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;
import org.springframework.core.NestedExceptionUtils;

/**
 * Keeps a test skipped if its server is missing, even if a bean has asked for the server, or the cleanup fails on
 * objects that were never created. The POM lets JUnit detect this extension.
 */
public final class SkipWithoutServer
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw unwrapSkip(failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw unwrapSkip(failure);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw unwrapSkip(failure);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throwUnlessSkipped(context, failure);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throwUnlessSkipped(context, failure);
    }

    private static Throwable unwrapSkip(Throwable failure) {
        return NestedExceptionUtils.getMostSpecificCause(failure) instanceof TestAbortedException skip ? skip : failure;
    }

    private static void throwUnlessSkipped(ExtensionContext context, Throwable failure) throws Throwable {
        if (!(context.getExecutionException().orElse(null) instanceof TestAbortedException)) {
            throw failure;
        }
    }
}
