package io.coordination.causal.internal;

import io.coordination.causal.PayloadCodec;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Body;
import io.coordination.work.internal.Headers;
import io.coordination.work.internal.IncompatibleValueException;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a message is meant for one subscriber, and reads its payload. The broadcast and the log of durable
 * topics both use it. Thread-safe.
 */
public final class PayloadReader {

    /**
     * The type names that this listener, and that any listener of the topic, has declared in any version.
     *
     * @param mayHaveReadOthers whether the listener may have read other types as its own, as release 0.7 allowed
     */
    public record Registered(Set<String> byListener, Set<String> byAnyListener, boolean mayHaveReadOthers) {}

    private final Subscriber<?> subscriber;
    private final PayloadCodec codec;
    private final Messaging messaging;
    private final DeclaredType declaredType;
    private final List<String> declaredNames;
    private final List<String> supertypeNames;

    private final List<Type> topicTypes;

    /** Recognizes the other types by their fields, for messages without a name. Built on demand, as it compares all. */
    private volatile @Nullable Predicate<Body> hasOtherType;

    /** The same for those of the other types that share a name with the subscriber's. */
    private final Predicate<Body> hasOtherTypeOfSameName;

    /** @param topicTypes the types of all subscribers of the topic on this instance */
    public PayloadReader(Subscriber<?> subscriber, List<Type> topicTypes, PayloadCodec codec, Messaging messaging) {
        this.subscriber = subscriber;
        this.codec = codec;
        this.messaging = messaging;
        this.declaredType = new DeclaredType(subscriber.type());
        this.declaredNames = TypeNames.declaredBy(subscriber.type());
        this.supertypeNames = TypeNames.withSupertypes(subscriber.type());
        this.topicTypes = topicTypes;
        List<Type> namesakes = topicTypes.stream()
                .filter(other -> !Collections.disjoint(TypeNames.declaredBy(other), declaredNames))
                .toList();
        this.hasOtherTypeOfSameName = codec.otherTypesFilter(subscriber.type(), namesakes);
    }

    /** Whether the headers name another type than the subscriber's, which may be that of another version. */
    public boolean hasOtherType(Headers headers) {
        return hasOtherName(headers) || declaredType.findMismatch(headers) != null;
    }

    private boolean hasOtherName(Headers headers) {
        List<String> names = TypeNames.in(headers);
        return !names.isEmpty() && !declaredNames.isEmpty() && Collections.disjoint(names, declaredNames);
    }

    /**
     * Returns the payload, or null if the message is not meant for this subscriber.
     *
     * @throws IncompatibleValueException if another version of the application may be able to read the payload
     */
    public @Nullable Object read(Body payload, Headers headers, Registered registered) throws Exception {
        if (subscriber.type() == Body.class) {
            return payload;
        }
        if (hasOtherName(headers)) {
            skipOtherName(payload, headers, registered);
            return null;
        }
        DeclaredType.Mismatch mismatch = declaredType.findMismatch(headers);
        if (mismatch != null) {
            skipMismatch(mismatch, payload, headers, registered);
            return null;
        }
        boolean isNamed = !headers.getOrDefault(TypeNames.HEADER, "").isEmpty();
        if (isNamed && !declaredNames.isEmpty()) {
            return matches(hasOtherTypeOfSameName, payload) ? null : requireUnchanged(check(payload, headers));
        }
        if (hasFieldsOfOtherType(payload)) {
            return null;
        }
        boolean isSameKind = headers.containsKey(TypeNames.HEADER) && !isNamed && declaredNames.isEmpty();
        PayloadChecks.Reading reading = isSameKind ? check(payload, headers) : checkWithoutWaiting(payload, headers);
        String change = reading.change();
        if (change != null) {
            throw new IllegalArgumentException(change);
        }
        return reading.value();
    }

    /** Skips a namesake, or a generic type with other contents. */
    private void skipMismatch(DeclaredType.Mismatch mismatch, Body payload, Headers headers, Registered registered) {
        List<String> found =
                mismatch.found().stream().map(ClassesHeader::nameOf).toList();
        boolean isSelectedHere =
                !messaging.typesSelectedBy(subscriber.topic(), headers).isEmpty();
        if (mayBeMeantForListener(headers, registered) && !matches(hasOtherTypeOfSameName, payload)) {
            throw storedForOtherClass(found.getFirst(), mismatch.declared());
        }
        if (!mismatch.isNamesake()) {
            List<String> names =
                    found.stream().map(DeclaredType.ARGUMENT::concat).toList();
            List<String> supertypes = TypeNames.withSupertypes(mismatch.declared()).stream()
                    .map(DeclaredType.ARGUMENT::concat)
                    .toList();
            skipUnlessRenamed(
                    names,
                    wasDeclared(names, supertypes, registered),
                    hasListener(names, registered) || isSelectedHere);
        } else if (!isSelectedHere) {
            messaging.warnOnce(
                    "The listener \"" + subscriber.name() + "\" declares "
                            + subscriber.type().getTypeName() + ", but a message has "
                            + mismatch.found() + " in the place of "
                            + mismatch.declared().getSimpleName()
                            + ". It skips such messages. If both classes stand for the same message, annotate one with @MessageType.");
        }
    }

    private void skipOtherName(Body payload, Headers headers, Registered registered) throws Exception {
        List<String> names = TypeNames.in(headers);
        boolean wasDeclared = wasDeclared(names, supertypeNames, registered);
        boolean hasListener = headers.containsKey(Messaging.DECLARED_HEADER) || hasListener(names, registered);
        if (!wasDeclared
                && mayBeMeantForListener(headers, registered)
                && !hasFieldsOfOtherType(payload)
                && !(hasListener && check(payload, headers).hasOtherFields())) {
            throw storedForOtherClass(names.getFirst(), subscriber.type());
        }
        skipUnlessRenamed(names, wasDeclared, hasListener);
    }

    /** Release 0.7 and older could store a message for a listener that declares another class. It must not be lost. */
    private static boolean mayBeMeantForListener(Headers headers, Registered registered) {
        return registered.mayHaveReadOthers() && !headers.containsKey(Messaging.STRICT_HEADER);
    }

    private static IncompatibleValueException storedForOtherClass(String name, Type declared) {
        return new IncompatibleValueException(
                "An earlier release has stored a message of the type " + name
                        + ", which this listener may have read as "
                        + declared.getTypeName()
                        + ". If it must handle the message, annotate that class with @MessageType(formerNames = \""
                        + name + "\"). Otherwise discard the message when it has become a dead letter.",
                null);
    }

    /** A listener that has declared a supertype before now wants only some of its subtypes. */
    private boolean wasDeclared(List<String> names, List<String> supertypes, Registered registered) {
        return !messaging.isDeclared(subscriber.topic(), names)
                && registered.byListener().stream()
                        .anyMatch(former -> names.contains(former) && !supertypes.contains(former));
    }

    private boolean hasListener(List<String> names, Registered registered) {
        return messaging.isDeclared(subscriber.topic(), names)
                || !Collections.disjoint(registered.byAnyListener(), names);
    }

    private void skipUnlessRenamed(List<String> names, boolean wasDeclared, boolean hasListener) {
        String name = names.get(0).substring(names.get(0).startsWith(DeclaredType.ARGUMENT) ? 1 : 0);
        String advice = "If the class was renamed, annotate it with @MessageType(formerNames = \"" + name + "\").";
        if (wasDeclared) {
            throw new IncompatibleValueException(
                    "Another version of the listener declares the type " + name + ", but this one declares "
                            + subscriber.type().getTypeName() + ". " + advice
                            + " If the listener no longer handles that type, give the listener a new name.",
                    null);
        }
        if (!hasListener) {
            messaging.warnOnce("No known listener of the topic \"" + subscriber.topic() + "\" declares the type " + name
                    + ", so its messages are skipped. " + advice);
        }
    }

    /** Reads as much of a payload as possible, which may be enough to find its key. */
    public Object readPartially(Body payload) throws Exception {
        PayloadChecks checks = codec.checks();
        return checks == null ? readUnchecked(payload) : checks.readPartially(payload, subscriber.type());
    }

    private PayloadChecks.Reading check(Body payload, Headers headers) throws Exception {
        PayloadChecks checks = codec.checks();
        if (checks != null) {
            return checks.read(payload, subscriber.type(), headers.getOrDefault(Messaging.NOTES_HEADER, ""));
        }
        try {
            return new PayloadChecks.Reading(readUnchecked(payload), null, false);
        } catch (Exception failure) {
            throw new IncompatibleValueException(
                    "The PayloadCodec cannot read the payload as "
                            + subscriber.type().getTypeName() + ". Start a version that can read it.",
                    failure);
        }
    }

    /** Throws the codec's own exception, because nothing suggests that another version could read the payload. */
    private PayloadChecks.Reading checkWithoutWaiting(Body payload, Headers headers) throws Exception {
        try {
            return check(payload, headers);
        } catch (IncompatibleValueException incompatible) {
            throw incompatible.getCause() instanceof Exception cause ? cause : incompatible;
        }
    }

    private Object readUnchecked(Body payload) throws Exception {
        return codec.read(payload.array(), payload.offset(), payload.length(), subscriber.type());
    }

    private static Object requireUnchanged(PayloadChecks.Reading reading) {
        String change = reading.change();
        if (change != null) {
            throw new IncompatibleValueException(change, null);
        }
        return reading.value();
    }

    private boolean hasFieldsOfOtherType(Body payload) {
        Predicate<Body> filter = Objects.requireNonNullElseGet(
                hasOtherType, () -> codec.otherTypesFilter(subscriber.type(), topicTypes));
        hasOtherType = filter;
        return matches(filter, payload);
    }

    private static boolean matches(Predicate<Body> filter, Body payload) {
        try {
            return filter.test(payload);
        } catch (RuntimeException malformed) {
            // Reading the payload fails too, with a better message
            return false;
        }
    }
}
