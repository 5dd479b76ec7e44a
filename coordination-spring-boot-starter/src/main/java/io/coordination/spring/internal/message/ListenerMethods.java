package io.coordination.spring.internal.message;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.Inbox;
import io.coordination.causal.MessageHandler;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SubscriberOptions;
import io.coordination.durable.OncePerApplication;
import io.coordination.spring.internal.annotation.AnnotatedBean;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.method.SubscriberRegistry;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Reads the {@code @CausalListener} methods at startup, and registers them as subscribers. Not thread-safe. */
public final class ListenerMethods {

    private static final boolean HAS_JDBC =
            ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", ListenerMethods.class.getClassLoader());

    private final ConfigurableListableBeanFactory beanFactory;

    private final List<Subscriber<?>> subscribers = new ArrayList<>();
    private final List<KeyedListener> keyedListeners = new ArrayList<>();
    private @Nullable Map<String, String> locations;

    public ListenerMethods(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    public void read(AnnotatedBean bean, Method method, String location, List<String> problems) {
        if (registry() == null) {
            problems.add("no messages can be delivered to it. Do not exclude CoordinationMessagesAutoConfiguration.");
        }
        Subscriber<?> subscriber = createSubscriber(bean, method, problems);
        if (subscriber == null) {
            return;
        }
        String otherLocation = locations().putIfAbsent(subscriber.name(), location);
        if (otherLocation != null) {
            problems.add("its name \"" + subscriber.name() + "\" is also used by " + otherLocation
                    + ". Rename one of them.");
        }
        subscribers.add(subscriber);
    }

    /** Must be called after all methods of a bean have been read, and before those of the next. */
    public void warnAboutSeparateOrders(AnnotatedBean bean) {
        KeyedListener.warnAboutSeparateOrders(bean.name(), keyedListeners);
        keyedListeners.clear();
    }

    public void register() {
        SubscriberRegistry registry = subscribers.isEmpty() ? null : registry();
        if (registry != null) {
            subscribers.forEach(registry::add);
        }
    }

    private @Nullable SubscriberRegistry registry() {
        return beanFactory.getBeanProvider(SubscriberRegistry.class).getIfUnique();
    }

    /** Returns the location where each subscriber is declared, by subscriber name. */
    private Map<String, String> locations() {
        if (locations == null) {
            Map<String, String> ofBeans = new HashMap<>();
            for (String bean : beanFactory.getBeanNamesForType(Subscriber.class)) {
                ofBeans.put(beanFactory.getBean(bean, Subscriber.class).name(), "the bean \"" + bean + "\"");
            }
            locations = ofBeans;
        }
        return locations;
    }

    /** Returns null if the method is invalid, and adds the reasons to {@code problems}. */
    private @Nullable Subscriber<?> createSubscriber(AnnotatedBean bean, Method method, List<String> problems) {
        String beanName = bean.name();
        Class<?> targetClass = bean.type();
        int initialProblemCount = problems.size();
        CausalListener annotation = AnnotationAttributes.findAnnotation(method, CausalListener.class, problems);
        String problem = findProblem(bean.instance(), method);
        if (problem != null) {
            problems.add(problem);
        }
        if (annotation == null) {
            return null;
        }
        ListenerParameters parameters = ListenerParameters.read(method, targetClass, problems);
        AnnotationAttributes attributes = new AnnotationAttributes(beanFactory, method, targetClass, problems);
        SubscriberOptions options = readOptions(annotation, attributes, problems);
        String topic = attributes.text("topic", annotation.topic());
        String name = annotation.name().isEmpty()
                ? originalBeanName(beanName) + "." + method.getName()
                : attributes.text("name", annotation.name());
        CallExpression key = CallExpression.read("key", "listener \"" + name + "\"", annotation.key(), attributes);
        validateOncePerApplication(annotation, topic, problems);
        SubscriberRegistry registry = registry();
        String typeProblem = parameters == null || registry == null
                ? null
                : registry.findTypeProblem(name, parameters.payloadType());
        if (typeProblem != null) {
            problems.add(typeProblem);
        }
        if (parameters == null || problems.size() > initialProblemCount) {
            return null;
        }
        if (key != null) {
            keyedListeners.add(new KeyedListener(name, topic, ResolvableType.forType(parameters.payloadType()), key));
        }
        ListenerMethod listener = new ListenerMethod(beanFactory, beanName, method, parameters);
        MessageHandler<Object> handler =
                annotation.oncePerApplication() ? new ListenerMethod.Once(listener, key) : listener;
        MessageHandler<Object> withTransaction =
                HAS_JDBC && (annotation.oncePerApplication() || annotation.exactlyOnce())
                        ? new ListenerTransactions(beanFactory, method, targetClass, problems::add)
                                .declare(name, handler, options.inbox())
                        : handler;
        return attributes.tryCreate(
                "",
                () -> new Subscriber<>(name, topic, parameters.payloadType(), withTransaction, options, null, null));
    }

    private void validateOncePerApplication(CausalListener annotation, String topic, List<String> problems) {
        if (!annotation.oncePerApplication()) {
            if (!annotation.key().isEmpty()) {
                problems.add("key applies only to a listener that runs once per application."
                        + " Add oncePerApplication = true, or remove the key.");
            }
            return;
        }
        if (annotation.exactlyOnce()) {
            problems.add(
                    "exactlyOnce means once for each instance, which contradicts oncePerApplication. Remove exactlyOnce.");
        }
        SubscriberRegistry registry = registry();
        String problem = registry == null ? null : registry.findOncePerApplicationProblem(topic);
        if (problem != null) {
            problems.add(problem);
        }
    }

    private SubscriberOptions readOptions(
            CausalListener annotation, AnnotationAttributes attributes, List<String> problems) {
        SubscriberOptions options = SubscriberOptions.defaults();
        Integer concurrency = attributes.readNumber("concurrency", annotation.concurrency(), options::withConcurrency);
        Integer attempts = attributes.readNumber("attempts", annotation.attempts(), options::withAttempts);
        Duration timeout = attributes.readDuration("timeout", annotation.timeout(), options::withTimeout);
        if (concurrency != null) {
            options = options.withConcurrency(concurrency);
        }
        if (attempts != null) {
            options = options.withAttempts(attempts);
        }
        if (timeout != null) {
            options = options.withTimeout(timeout);
        }
        if (annotation.oncePerApplication()) {
            return options.orElse(OncePerApplication.DEFAULTS);
        }
        if (annotation.exactlyOnce()) {
            Inbox inbox = beanFactory.getBeanProvider(Inbox.class).getIfUnique();
            if (inbox != null) {
                return options.withInbox(inbox);
            }
            problems.add("exactlyOnce needs a database to record handled messages, but none is available."
                    + " Add spring-boot-starter-jdbc and one DataSource with its transaction manager, or define"
                    + " one bean of type JdbcInbox. With R2DBC, Spring Boot creates no DataSource: also define a"
                    + " DataSource, a JdbcTransactionManager and a @Primary R2dbcTransactionManager as beans.");
        }
        return options;
    }

    private static @Nullable String findProblem(@Nullable Object bean, Method method) {
        if (Modifier.isPrivate(method.getModifiers())) {
            return "a private method would be called without the advice of the bean. Make it public.";
        }
        if (Modifier.isStatic(method.getModifiers())) {
            return "a static method would be called without the bean. Make it an instance method.";
        }
        Class<?> returnType = Signatures.returnType(method);
        if (Signatures.isCoroutine(method) && Signatures.findCoroutineSupportProblem() != null) {
            return Signatures.findCoroutineSupportProblem() + ".";
        }
        if (returnType != void.class && !Signatures.isFlow(returnType)) {
            return "it returns " + returnType.getSimpleName()
                    + ", which would be ignored. Make it return void; the message counts as handled when the"
                    + " method returns.";
        }

        boolean isDelegated = bean == null || ListenerMethod.findInvocableMethod(bean, method) != null;
        return isDelegated ? null : ListenerMethod.PROXY_PROBLEM;
    }

    /** Strips the prefix that Spring adds to the name of the target bean of a scoped proxy. */
    private static String originalBeanName(String beanName) {
        return ScopedProxyUtils.isScopedTarget(beanName) ? ScopedProxyUtils.getOriginalBeanName(beanName) : beanName;
    }
}
