package io.coordination.spring.internal.annotation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.expression.spel.standard.SpelExpressionParser;

class CallExpressionRulesTests {

    @Test
    void argumentsMustBeReferencedByIndexIfNamesAreMissing() throws NoSuchMethodException {
        assertThat(problems("#first")).singleElement().asString().contains("compile with -parameters", "#p0", "#a1");
        assertThat(problems("#p0 + #a1")).isEmpty();
    }

    private static List<String> problems(String text) throws NoSuchMethodException {
        Method method = CallExpressionRulesTests.class.getDeclaredMethod("method", String.class, String.class);
        List<String> problems = new ArrayList<>();
        new CallExpressionRules(new ExpressionText("key", "test", text, method), CallExpressionRulesTests.class, null)
                .check(new SpelExpressionParser().parseRaw(text), problems);
        return problems;
    }

    void method(String first, String second) {}
}
