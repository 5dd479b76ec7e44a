package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Like {@code @ConditionalOnProperty}, but consistent with how {@link CoordinationProperties} is bound: an empty value
 * counts as missing,  surrounding whitespace is ignored, and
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

    /** Has no order, so that it follows the bean conditions that are written above it. It then decides only if they match. */
    final class OnSettingCondition extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConditionalOnSetting setting =
                    metadata.getAnnotations().get(ConditionalOnSetting.class).synthesize();
            return SettingOutcome.of(
                    new Setting(setting.name(), setting.matchIfMissing(), List.of(setting.havingValue())),
                    context.getEnvironment());
        }
    }
}
