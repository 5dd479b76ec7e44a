package io.coordination.spring.internal.properties;

import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Binds {@code coordination.store=auto} as the database or Redis that the auto-configuration has chosen, so that the instance behaves as if that store were named. The value stays {@code auto} if neither was chosen.
 */
final class AutomaticStore extends AbstractBindHandler {

    private final ListableBeanFactory beans;

    AutomaticStore(BindHandler parent, ListableBeanFactory beans) {
        super(parent);
        this.beans = beans;
    }

    @Override
    public @Nullable Object onSuccess(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Object result) {
        return resolve(super.onSuccess(name, target, context, result));
    }

    /** An empty value gets its default here. */
    @Override
    public @Nullable Object onFailure(
            ConfigurationPropertyName name, Bindable<?> target, BindContext context, Exception error) throws Exception {
        return resolve(super.onFailure(name, target, context, error));
    }

    private @Nullable Object resolve(@Nullable Object value) {
        if (value != Store.AUTO) {
            return value;
        }
        if (beans.containsBeanDefinition("coordinationJdbcLeaseStore")) {
            return Store.JDBC;
        }
        return beans.containsBeanDefinition("coordinationRedisLeaseStore") ? Store.REDIS : value;
    }
}
