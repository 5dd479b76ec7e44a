package io.coordination.spring.internal.advice;

import io.coordination.annotation.WhenBusy;
import io.coordination.spring.internal.annotation.CallExpression;
import io.coordination.spring.internal.annotation.Signatures;
import io.coordination.spring.internal.lock.DeclaredLock;
import io.coordination.spring.internal.operation.OperationMethod;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.spel.ast.StringLiteral;

/** Warns about names and keys that all calls share, although they seem meant to depend on the arguments. */
record KeyWarnings(Method method, String location) {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    void check(AnnotatedMethod annotated) {
        if (Signatures.parameterCount(method) == 0) {
            return;
        }
        for (DeclaredLock lock : annotated.declaredLocks()) {
            if (lock.key() == null) {
                checkName(lock.name());
                checkMinimumHold(lock);
            }
            checkConstant(lock.key());
        }
        OperationMethod operation = annotated.operation();
        if (operation != null) {
            if (operation.key() == null && operation.id() == null) {
                checkName(operation.name());
            }
            checkConstant(operation.key());
            checkConstant(operation.id());
        }
    }

    private void checkName(String name) {
        if (hasPlaceholder(name)) {
            log.warn(
                    "{}: the name \"{}\" is taken literally, so calls with any arguments share it. Put the part that"
                            + " differs into the key, as in name = \"order\", key = \"#id\".",
                    location,
                    name);
        }
    }

    private void checkConstant(@Nullable CallExpression attribute) {
        if (attribute != null
                && attribute.expression().getAST() instanceof StringLiteral constant
                && (hasPlaceholder(constant.toStringAST())
                        || contains(constant.toStringAST(), "#" + argumentPattern()))) {
            log.warn(
                    "{}: {} is a constant, so calls with any arguments share it. Put the argument outside the single"
                            + " quotes, as in \"'order-' + #id\".",
                    location,
                    attribute.source());
        }
    }

    /** For example, a method that is called once per tenant would run only for the first tenant. */
    private void checkMinimumHold(DeclaredLock lock) {
        if (lock.whenBusy() == WhenBusy.SKIP
                && !lock.options().minimumHold().isZero()
                // This argument describes only the tick
                && !Stream.of(method.getParameterTypes())
                        .allMatch(type -> type.getName().equals("org.quartz.JobExecutionContext"))) {
            log.warn(
                    "{}: calls with any arguments share the lock \"{}\", so each call during its"
                            + " minimum hold is skipped. To lock each argument separately, add a key to the"
                            + " annotation, such as key = \"#p0\".",
                    location,
                    lock.name());
        }
    }

    /** Other text in braces may be a hash tag of Redis. */
    private boolean hasPlaceholder(String text) {
        return contains(text, "\\{\\d*}|%[sd]\\b|\\{" + argumentPattern());
    }

    /** Returns a regular expression for the name of a parameter, or of any id. */
    private String argumentPattern() {
        @Nullable String @Nullable [] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
        return Stream.ofNullable(names)
                .flatMap(Stream::of)
                .filter(Objects::nonNull)
                .map(name -> Pattern.quote(name) + "|")
                .collect(Collectors.joining("", "(", "[pa]\\d+|id|\\w+Id)\\b"));
    }

    private static boolean contains(String text, String regex) {
        return Pattern.compile(regex).matcher(text).find();
    }
}
