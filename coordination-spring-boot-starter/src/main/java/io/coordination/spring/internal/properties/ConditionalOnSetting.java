package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Like {@code @ConditionalOnProperty}, but consistent with how {@link CoordinationProperties} is bound: an empty value
 * counts as missing, a missing value is looked up in the {@link DefaultsTable}, surrounding whitespace is ignored, and
 * {@code no}, {@code off} and {@code 0} are false.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(ConditionalOnSetting.OnSettingCondition.class)
public @interface ConditionalOnSetting {

    String name();

    /** The values that match. By default, any value other than false matches. */
    String[] havingValue() default {};

    boolean matchIfMissing() default false;

    /** Evaluated before the bean conditions. */
    @Order(Ordered.HIGHEST_PRECEDENCE + 40)
    final class OnSettingCondition extends SpringBootCondition {

        private static final Set<String> FALSE_VALUES = Set.of("false", "no", "off", "0");

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConditionalOnSetting setting =
                    metadata.getAnnotations().get(ConditionalOnSetting.class).synthesize();
            String value = valueOf(setting.name(), context.getEnvironment());
            if (value.isEmpty()) {
                return new ConditionOutcome(setting.matchIfMissing(), setting.name() + " is not set");
            }
            return new ConditionOutcome(
                    setting.havingValue().length == 0
                            ? !FALSE_VALUES.contains(value)
                            : List.of(setting.havingValue()).contains(value),
                    setting.name() + " is " + value);
        }

        public static boolean isFalse(String name, Environment environment) {
            return FALSE_VALUES.contains(valueOf(name, environment));
        }

        /** Returns the value in lower case, or an empty string if there is none. */
        public static String valueOf(String name, Environment environment) {
            Binder application = Binder.get(environment);
            String value = valueOf(name, application);
            return value.isEmpty() ? valueOf(name, new Binder(DefaultsTable.selectedBy(application))) : value;
        }

        private static String valueOf(String name, Binder binder) {
            return binder.bind(name, String.class)
                    .map(value -> value.strip().toLowerCase(Locale.ROOT))
                    .orElseGet(() -> "");
        }
    }
}
