package io.coordination.spring.method;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.NativeDetector;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.expression.EvaluationContext;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelCompilerMode;
import org.springframework.expression.spel.SpelParserConfiguration;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ObjectUtils;

/**
 * An expression over the calls of a method. Its values are data, and never read as expressions.
 *
 * @param reads the properties and methods that it reads, as far as declared types tell
 */
record CallExpression(
        ExpressionText written,
        SpelExpression expression,
        List<PropertyPath.Read> reads,
        KeyText keyText,
        Function<MethodInvocation, EvaluationContext> context) {

    /**
     * Parses and checks an attribute. Null if it is blank, or cannot be parsed.
     *
     * @param owner the lock or operation, for error messages
     */
    static @Nullable CallExpression read(String attribute, String owner, String text, AnnotationAttributes attributes) {
        ExpressionText written = new ExpressionText(attribute, owner, text, attributes.method());
        SpelExpression expression = text.isBlank() ? null : parse(written, attributes);
        if (expression == null) {
            return null;
        }
        @Nullable String @Nullable [] names = attributes.parameterNames();
        var rules = new CallExpressionRules(written, attributes.targetClass(), names);
        rules.check(expression, attributes.problems());
        ConversionService conversion = attributes.beans().getConversionService();
        var keyText =
                new KeyText(written, conversion == null ? DefaultConversionService.getSharedInstance() : conversion);
        var context = CallContext.forCallsOf(attributes.method(), names, attributes.beans(), keyText);
        return new CallExpression(written, expression, rules.reads, keyText, context);
    }

    private static @Nullable SpelExpression parse(ExpressionText written, AnnotationAttributes attributes) {
        List<String> problems = attributes.problems();
        int before = problems.size();
        String text = attributes.fillIn(written.attribute(), written.text());
        // A native image cannot load the classes of the SpEL compiler, and throws an Error
        SpelCompilerMode compiler = NativeDetector.inNativeImage() ? SpelCompilerMode.OFF : SpelCompilerMode.MIXED;
        var configuration =
                new SpelParserConfiguration(compiler, attributes.beans().getBeanClassLoader());
        try {
            return problems.size() > before ? null : new SpelExpressionParser(configuration).parseRaw(text);
        } catch (ParseException | IllegalStateException unreadable) {
            problems.add(written + " is not a SpEL expression: " + unreadable.getMessage()
                    + ". Write #argument.property, or a constant in single quotes.");
            return null;
        }
    }

    /** For an expression with a single value. */
    String text(MethodInvocation invocation) {
        return textOf(expression.getValue(context.apply(invocation)));
    }

    /** For an expression with any number of values. */
    List<String> texts(MethodInvocation invocation) {
        Object value = expression.getValue(context.apply(invocation));
        if (value instanceof Optional<?> optional) {
            return optional.map(this::textOf).stream().toList();
        }
        return textsOf(value);
    }

    /** For the key of a lock: one value, or the elements of a collection or an array. */
    List<String> keys(MethodInvocation invocation) {
        Object value = ObjectUtils.unwrapOptional(expression.getValue(context.apply(invocation)));
        // These arrays are one value without a text, such as a hash, and are refused
        return value instanceof byte[] || value instanceof char[] ? List.of(textOf(value)) : textsOf(value);
    }

    private List<String> textsOf(@Nullable Object value) {
        if (value != null && value.getClass().isArray()) {
            return Arrays.stream(ObjectUtils.toObjectArray(value))
                    .map(this::textOfElement)
                    .toList();
        }
        return value instanceof Collection<?> several
                ? several.stream().map(this::textOfElement).toList()
                : List.of(textOf(value));
    }

    private String textOfElement(@Nullable Object element) {
        if (element == null) {
            throw written.refused("has an element that is null");
        }
        keyText.checkElement(element);
        return textOf(element);
    }

    private String textOf(@Nullable Object result) {
        if (result != null && isUsualId(result)) {
            return result.toString();
        }
        Object value = ObjectUtils.unwrapOptional(result);
        if (value == null) {
            throw written.refused("is null");
        }
        Class<?> type = value.getClass();
        if (type.isArray() || value instanceof Collection || value instanceof Map) {
            throw written.refused("is a " + type.getSimpleName() + ", not a single value");
        }
        String text = keyText.of(value);
        if (text == null || text.isBlank()) {
            throw written.refused("is blank");
        }
        if (!BeanUtils.isSimpleValueType(type) && text.equals(ObjectUtils.identityToString(value))) {
            throw written.refused("is a " + type.getSimpleName() + ", which has no text of its own");
        }
        return text;
    }

    /** The most common keys. They are their own text, and skip the slower general rules. */
    private static boolean isUsualId(Object value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof UUID
                || (value instanceof String text && !text.isBlank());
    }
}
