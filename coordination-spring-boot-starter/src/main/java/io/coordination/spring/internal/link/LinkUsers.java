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
import io.coordination.spring.internal.annotation.BeanAnnotations;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.event.EventListener;

/** Finds out from the properties and the bean definitions whether the links must be open from the start. */
public final class LinkUsers {

    /** A bean of the application with one of these types uses the links without the starter noticing. */
    private static final List<Class<?>> BEAN_TYPES = List.of(
            Subscriber.class,
            CrossInstanceSynchronizer.class,
            InstanceCoordinator.class,
            ConnectionStateSynchronizer.class,
            Channel.class);

    private static final List<Class<?>> EVENT_TYPES =
            List.of(MemberChange.class, MemberLeft.class, ConnectionStatus.class);

    private LinkUsers() {}

    public static boolean exist(CoordinationProperties properties, ListableBeanFactory beans) {
        return !properties.peers().members().isEmpty()
                || !properties.election().groups().isEmpty()
                || !properties.messages().durableTopics().isEmpty()
                || properties.websocket().spanInstances()
                || !properties.caches().names().isEmpty()
                || beans.containsBeanDefinition("coordinationPageEndpoint")
                || !BeanAnnotations.find(beans, CausalListener.class).isEmpty()
                || !BeanAnnotations.find(beans, LeaderOnly.class).isEmpty()
                || hasOwnBean(beans)
                || listensToOtherInstances(beans);
    }

    private static boolean hasOwnBean(ListableBeanFactory beans) {
        return BEAN_TYPES.stream()
                .flatMap(type -> Stream.of(beans.getBeanNamesForType(type, true, false)))
                .anyMatch(name -> !name.startsWith("coordination"));
    }

    private static boolean listensToOtherInstances(ListableBeanFactory beans) {
        return BeanAnnotations.findByMethod(beans, EventListener.class).entrySet().stream()
                .flatMap(listener -> Stream.concat(
                        Stream.of(listener.getKey().getParameterTypes()),
                        Stream.of(listener.getValue().classes())))
                .anyMatch(EVENT_TYPES::contains);
    }
}
