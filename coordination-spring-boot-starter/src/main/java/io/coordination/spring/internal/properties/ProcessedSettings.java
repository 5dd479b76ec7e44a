package io.coordination.spring.internal.properties;

import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;

/**
 * Warns of properties that need other beans than ahead-of-time processing has chosen. Only generated code creates this
 * bean. It is a post processor, so that the warning precedes a failure that the wrong beans cause.
 */
public final class ProcessedSettings implements BeanFactoryPostProcessor {

    public static final String BEAN_NAME = "coordinationProcessedSettings";

    public static final String REMEDY =
            "Build the application again, and give ahead-of-time processing the same value. On a JVM, you can also start without spring.aot.enabled.";

    /** What a setting was during processing. */
    public record Decision(Setting setting, boolean wasMatch, String value) {

        public static Decision of(Setting setting, Environment environment) {
            List<String> found = setting.read(environment);
            return new Decision(setting, setting.matches(found), Setting.describeValue(found));
        }
    }

    private final Environment environment;
    private final List<Decision> decisions;
    private volatile List<String> problems = List.of();

    public ProcessedSettings(Environment environment, List<Decision> decisions) {
        this.environment = environment;
        this.decisions = decisions;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        problems = decisions.stream()
                .filter(decision -> decision.setting.matches(environment) != decision.wasMatch)
                .map(decision -> decision.setting.property() + " is " + Decision.of(decision.setting, environment).value
                        + ", but ahead-of-time processing chose the beans while it was " + decision.value
                        + ". The change does not take effect.")
                .distinct()
                .toList();
        problems.forEach(problem -> LoggerFactory.getLogger("io.coordination").warn("{} {}", problem, REMEDY));
    }

    /** Returns one text for each such property. */
    List<String> problems() {
        return problems;
    }
}
