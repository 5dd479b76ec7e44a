package io.coordination.compatibility.description;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.causal.MessageSettings;
import io.coordination.causal.MessageType;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.SubscriberOptions;
import io.coordination.election.GroupSettings;
import io.coordination.lock.LockOptions;
import io.coordination.operation.OperationOptions;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/** Describes the defaults of options and annotation attributes, which the property metadata does not cover. */
final class Defaults {

    private Defaults() {}

    static Stream<Fact> facts() {
        Stream<Fact> options = Stream.of(
                        LockOptions.defaults(),
                        OperationOptions.defaults(),
                        PublishOptions.defaults(),
                        SubscriberOptions.defaults(),
                        MessageSettings.defaults(),
                        GroupSettings.defaults())
                .flatMap(defaults -> Arrays.stream(defaults.getClass().getRecordComponents())
                        .map(option -> createFact(
                                "record",
                                defaults.getClass(),
                                option.getName(),
                                ReflectionUtils.invokeMethod(option.getAccessor(), defaults))));
        Stream<Fact> attributes = Stream.of(
                        WithLock.class,
                        SchedulerLock.class,
                        AtomicOperation.class,
                        CausalListener.class,
                        LeaderOnly.class,
                        MessageType.class)
                .flatMap(annotation -> Arrays.stream(annotation.getDeclaredMethods())
                        .filter(attribute -> attribute.getDefaultValue() != null)
                        .map(attribute -> createFact(
                                "annotation", annotation, attribute.getName(), attribute.getDefaultValue())));
        return Stream.concat(options, attributes);
    }

    /** Describes the values that an application gets, which depend on its set of defaults. */
    static Stream<Fact> boundIn(ApplicationContext application) {
        return boundValues("coordination", application.getBean(CoordinationProperties.class));
    }

    private static Stream<Fact> boundValues(String name, @Nullable Object value) {
        if (value instanceof Record) {
            return Arrays.stream(value.getClass().getRecordComponents())
                    .flatMap(component -> boundValues(
                            name + "." + DataObjectPropertyName.toDashedForm(component.getName()),
                            ReflectionUtils.invokeMethod(component.getAccessor(), value)));
        }
        // Maps hold only what the application has configured
        return value instanceof Map
                ? Stream.empty()
                : Stream.of(new Fact("property " + name, "value", Objects.toString(value, "none")));
    }

    private static Fact createFact(String kind, Class<?> type, String name, Object value) {
        return new Fact(kind + " " + type.getSimpleName(), "default " + name, ObjectUtils.nullSafeToString(value));
    }
}
