package io.coordination.runtime.internal;

import java.util.EnumMap;
import java.util.EnumSet;
import org.jspecify.annotations.Nullable;

/**
 * The values behind the options of a lock, an operation or a subscriber. It remembers which of them were set, so that
 * the others can take their configured values. Immutable.
 *
 * @param <K> names the options
 */
public final class OptionValues<K extends Enum<K>> {

    private final EnumMap<K, @Nullable Object> values;
    private final EnumSet<K> setOptions;

    private final boolean isComplete;

    private OptionValues(EnumMap<K, @Nullable Object> values, EnumSet<K> setOptions, boolean isComplete) {
        this.values = values;
        this.setOptions = setOptions;
        this.isComplete = isComplete;
    }

    /** Returns options of which none is set and none has a value. */
    public static <K extends Enum<K>> OptionValues<K> empty(Class<K> keys) {
        return new OptionValues<>(new EnumMap<K, @Nullable Object>(keys), EnumSet.noneOf(keys), false);
    }

    public @Nullable Object get(K option) {
        return values.get(option);
    }

    /** Whether no fallback may replace any value. */
    public boolean isComplete() {
        return isComplete;
    }

    public boolean isSet(K option) {
        return setOptions.contains(option);
    }

    public OptionValues<K> with(K option, @Nullable Object value) {
        OptionValues<K> changed = new OptionValues<>(values.clone(), setOptions.clone(), isComplete);
        changed.set(option, value);
        return changed;
    }

    private void set(K option, @Nullable Object value) {
        values.put(option, value);
        setOptions.add(option);
    }

    /** Returns these values as defaults, which any configured value replaces. */
    public OptionValues<K> asDefaults() {
        return withoutSetOptions(false);
    }

    /** Returns these values as configured ones, which no other configuration replaces. */
    public OptionValues<K> asConfigured() {
        return withoutSetOptions(true);
    }

    private OptionValues<K> withoutSetOptions(boolean complete) {
        EnumSet<K> none = setOptions.clone();
        none.clear();
        return new OptionValues<>(values, none, complete);
    }

    /** Returns the options that were set here, and the values of {@code fallback} for all others. */
    public OptionValues<K> orElse(OptionValues<K> fallback) {
        OptionValues<K> merged =
                new OptionValues<>(fallback.values.clone(), fallback.setOptions.clone(), fallback.isComplete);
        setOptions.forEach(option -> merged.set(option, get(option)));
        return merged;
    }

    /** Compares only the values, and not which of them were set. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OptionValues<?> that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
