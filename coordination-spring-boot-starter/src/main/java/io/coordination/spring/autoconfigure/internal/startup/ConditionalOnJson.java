package io.coordination.spring.autoconfigure.internal.startup;

import io.coordination.spring.message.JsonLibrary;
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

/** Matches if the application's JSON library is one of the given libraries. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Conditional(ConditionalOnJson.OnJsonCondition.class)
public @interface ConditionalOnJson {

    JsonLibrary[] value();

    final class OnJsonCondition extends SpringBootCondition {

        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            JsonLibrary found = JsonLibrary.of(context.getClassLoader());
            JsonLibrary[] accepted =
                    metadata.getAnnotations().get(ConditionalOnJson.class).getEnumArray("value", JsonLibrary.class);
            return new ConditionOutcome(List.of(accepted).contains(found), "The JSON library is " + found);
        }
    }
}
