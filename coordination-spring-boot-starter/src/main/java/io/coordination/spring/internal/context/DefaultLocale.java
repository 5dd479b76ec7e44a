package io.coordination.spring.internal.context;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;

/** Hides the language and the time zone of a request from serializers, because the reader has another request or none. */
public final class DefaultLocale {

    private DefaultLocale() {}

    public static boolean isOverridden() {
        return LocaleContextHolder.getLocaleContext() != null;
    }

    public static <T extends @Nullable Object> T call(Supplier<T> work) {
        LocaleContext ofCaller = LocaleContextHolder.getLocaleContext();
        if (ofCaller == null) {
            return work.get();
        }
        LocaleContextHolder.resetLocaleContext();
        try {
            return work.get();
        } finally {
            LocaleContextHolder.setLocaleContext(ofCaller);
        }
    }
}
