package io.coordination.spring.internal.operation;

import io.coordination.journal.DurableOperation;
import io.coordination.journal.DurableOperationBuilder;
import io.coordination.journal.DurableOperations;
import io.coordination.journal.internal.Parameter;
import io.coordination.operation.Operation;
import io.coordination.spring.internal.annotation.AnnotationAttributes;
import io.coordination.spring.internal.annotation.ReturnType;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.internal.json.StoredResponses;
import io.coordination.spring.internal.lock.DeclaredLock;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.GenericTypeResolver;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.stereotype.Controller;

/** A method with {@code @AtomicOperation(durable = true)}, registered with the journal. Thread-safe. */
public final class DurableMethod {

    private final ConfigurableBeanFactory beans;
    private final boolean usesArguments;

    /** Whether only the user who has caused a result gets it. A service may share an id between a webhook and a user. */
    final boolean isPerUser;

    private final DurableOperation<List<@Nullable Object>, @Nullable Object> durableOperation;
    private volatile @Nullable String beanName;

    /**
     * The target object of the most recent call. It is used for the rollback if the bean's class is unknown at startup.
     */
    private volatile RollbackMethod.@Nullable Receiver lastReceiver;

    /** The parts of the annotations that the journal needs. */
    record Declaration(
            String name,
            List<String> formerNames,
            boolean hasId,
            @Nullable RollbackMethod rollback,
            List<DeclaredLock> locks) {}

    /**
     * Registers the method with the journal. Only values that a rollback or a duplicate call can use are stored, so the
     * types of other values need not be deserializable.
     */
    DurableMethod(Declaration declaration, AnnotationAttributes attributes, DurableOperations journal) {
        RollbackMethod rollback = declaration.rollback();
        this.beans = attributes.beans();
        this.usesArguments = declaration.hasId() || rollback != null && rollback.arguments() > 0;
        boolean usesResult = declaration.hasId() || rollback != null && rollback.hasContextParameter();
        List<Parameter> parameters = usesArguments ? parameters(attributes) : List.of();
        DurableOperationBuilder<List<@Nullable Object>, @Nullable Object> builder = journal.<@Nullable Object>define(
                        declaration.name(),
                        Parameter.typesOf(parameters),
                        usesResult
                                ? StoredResponses.withViewOf(attributes.method(), resultType(attributes))
                                : Void.class)
                .parameters(parameters)
                .formerNames(declaration.formerNames().toArray(String[]::new))
                .lockNames(declaration.locks().stream().map(DeclaredLock::name).toArray(String[]::new));
        declaration
                .locks()
                .forEach(lock ->
                        builder.declareFencing(lock.name(), lock.options().fenced()));
        if (rollback != null) {
            builder.rollback((values, context) ->
                    rollback.undo(resolveReceiver(), values.toArray(), context, UnaryOperator.identity()));
        }
        if (rollback != null && !rollback.hasContextParameter()) {
            builder.declareRollbackWithoutResult();
        }
        this.isPerUser = AnnotatedElementUtils.hasAnnotation(attributes.targetClass(), Controller.class);
        this.durableOperation = builder.register();
    }

    private static List<Parameter> parameters(AnnotationAttributes attributes) {
        @Nullable String @Nullable [] names = attributes.parameterNames();
        List<Parameter> parameters = new ArrayList<>();
        for (int i = 0; i < Signatures.parameterCount(attributes.method()); i++) {
            MethodParameter parameter = new MethodParameter(attributes.method(), i);
            // By name, because Jackson is optional
            MergedAnnotation<?> alias = MergedAnnotations.from(parameter.getParameterAnnotations())
                    .get("com.fasterxml.jackson.annotation.JsonAlias");
            parameters.add(new Parameter(
                    names == null ? "" : Objects.requireNonNullElse(names[i], ""),
                    alias.isPresent() ? List.of(alias.getStringArray("value")) : List.of(),
                    GenericTypeResolver.resolveType(parameter.getGenericParameterType(), attributes.targetClass()),
                    parameter.isOptional()));
        }
        return parameters;
    }

    private static Type resultType(AnnotationAttributes attributes) {
        Type type = GenericTypeResolver.resolveType(
                Signatures.genericReturnType(attributes.method()), attributes.targetClass());
        ReturnType kind = ReturnType.of(attributes.method(), attributes.targetClass());
        if (!kind.isStage() && !kind.isPublisher()) {
            return type;
        }
        return type instanceof ParameterizedType wrapper ? wrapper.getActualTypeArguments()[0] : Object.class;
    }

    /** Sets the bean on which recovery calls the rollback method. */
    public void bindToBean(String bean, List<String> problems) {
        if (beanName != null && !bean.equals(beanName)) {
            problems.add("durable: the method must belong to one bean, because the journal finds the"
                    + " rollback by the operation's name. The bean \"" + beanName
                    + "\" also has this method. Override it with a distinct name for each bean.");
        }
        beanName = bean;
    }

    private RollbackMethod.Receiver resolveReceiver() {
        String name = beanName;
        if (name == null) {
            return Objects.requireNonNull(lastReceiver, "The bean of the rollback method is not known yet.");
        }
        Object bean = beans.getBean(name);
        return new RollbackMethod.Receiver(bean, bean);
    }

    @SuppressWarnings("unchecked") // the result has the method's return type
    <T extends @Nullable Object> Operation<T> makeDurable(
            Operation<T> operation, ProxyMethodInvocation call, String user) {
        if (beanName == null) {
            lastReceiver = RollbackMethod.Receiver.of(call);
        }
        List<@Nullable Object> arguments = usesArguments
                ? Arrays.asList(call.getArguments()).subList(0, Signatures.parameterCount(call.getMethod()))
                : List.of();
        return (Operation<T>) durableOperation.of(arguments, (Operation<@Nullable Object>) operation, user);
    }
}
