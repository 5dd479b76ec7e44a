package io.coordination.spring.internal.link;

import io.coordination.annotation.CausalListener;
import io.coordination.annotation.LeaderOnly;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageObserver.MemberLeft;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Channel;
import io.coordination.channel.MemberChange;
import io.coordination.connection.ConnectionStateSynchronizer;
import io.coordination.connection.ConnectionStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;

/**
 * Predicts the use of links and durable topics from the bean definitions, for the decisions that must precede the
 * application's beans. It creates no bean, and knows only the declared class of one that does not exist yet. A use
 * that it misses is still registered later.
 */
public record ExpectedUse(ConfigurableListableBeanFactory beans, Environment environment) {

    /** Beans of these types use the links without registering, unless they are those of the starter. */
    private static final List<Class<?>> BEAN_TYPES = List.of(
            Subscriber.class,
            CrossInstanceSynchronizer.class,
            InstanceCoordinator.class,
            ConnectionStateSynchronizer.class,
            Channel.class);

    private static final Set<String> STARTER_BEANS = Set.of(
            "coordinationSynchronizer",
            "coordinationInstanceCoordinator",
            "coordinationConnections",
            "coordinationChannel");

    private static final List<Class<?>> EVENT_TYPES =
            List.of(MemberChange.class, MemberLeft.class, ConnectionStatus.class);

    public boolean needsLinks(CoordinationProperties properties) {
        return !properties.peers().members().isEmpty()
                || !properties.election().groups().isEmpty()
                || !properties.messages().durableTopics().isEmpty()
                || properties.websocket().spanInstances()
                || !properties.caches().names().isEmpty()
                || beans.containsBeanDefinition("coordinationPageEndpoint")
                || hasUsingBean();
    }

    private boolean hasUsingBean() {
        for (Class<?> type : BEAN_TYPES) {
            if (!STARTER_BEANS.containsAll(List.of(beans.getBeanNamesForType(type, true, false)))) {
                return true;
            }
        }
        return AnnotationIndex.findInBeans(beans, List.of(CausalListener.class, LeaderOnly.class, EventListener.class))
                .stream()
                .anyMatch(ExpectedUse::usesLinks);
    }

    private static boolean usesLinks(Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        return listener == null
                || AnnotationIndex.isPresent(method, List.of(LeaderOnly.class))
                || Stream.concat(Stream.of(method.getParameterTypes()), Stream.of(listener.classes()))
                        .anyMatch(EVENT_TYPES::contains);
    }

    /** Returns the topics of the listeners that run once per application. */
    public List<String> durableTopics() {
        return AnnotationIndex.annotationsInBeans(beans, CausalListener.class)
                .filter(CausalListener::oncePerApplication)
                .map(listener -> environment.resolvePlaceholders(listener.topic()))
                .filter(topic -> !topic.isBlank())
                .toList();
    }

    public Stream<String> leaderGroups() {
        return AnnotationIndex.annotationsInBeans(beans, LeaderOnly.class)
                .map(annotation -> environment.resolvePlaceholders(annotation.group()));
    }
}
