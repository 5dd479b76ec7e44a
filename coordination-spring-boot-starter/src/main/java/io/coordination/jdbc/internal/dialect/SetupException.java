package io.coordination.jdbc.internal.dialect;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** A startup failure that a property may cure, although the application may never have set that property. */
public final class SetupException extends InvalidConfigurationPropertyValueException {

    private static final long serialVersionUID = 1L;

    public SetupException(String property, @Nullable Object value, String reason) {
        super(property, value, reason);
    }

    /** Does not call the value invalid, because it may be a default. */
    @Override
    public String getMessage() {
        return getReason() + " See the property " + getName() + ".";
    }
}
