package io.coordination.spring.autoconfigure.internal.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.TestEnvironment;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.spring.internal.properties.ProcessedSettings;
import io.coordination.spring.internal.properties.ProcessedSettings.Decision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Processes an application that has a database and Redis with some properties, and deploys it with others. */
@Tag("system")
@ExtendWith(OutputCaptureExtension.class)
class ProcessedSettingsTests {

    private static final Pattern WARNING = Pattern.compile("coordination\\.(\\S+) is .*, but ahead-of-time processing");

    private static final Map<String, List<Decision>> builds = new HashMap<>();

    @EnableStarter
    static class Application {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | caches.names=prices                            | caches.names
            ''                         | caches.names[0]=off                            | caches.names
            ''                         | COORDINATION_CACHES_NAMES_0=prices             | caches.names
            ''                         | COORDINATION_SIDEBYSIDE=yes                    | side-by-side
            ''                         | COORDINATION_PEERS_MEMBERS_A=ws://a:1          | peers.members
            ''                         | enabled=false                                  | enabled
            ''                         | peers.enabled=off                              | peers.enabled
            ''                         | store=redis                                    | store
            ''                         | store=local                                    | store
            enabled=false              | ''                                             | enabled
            store=local                | ''                                             | store
            store=redis                | ''                                             | store
            peers.members.a=ws://a:1   | ''                                             | peers.members
            """)
    void propertyThatNeedsOtherBeansIsNamed(String built, String deployed, String named, CapturedOutput output) {
        deploy(built, deployed);

        assertThat(WARNING.matcher(output).results().map(warning -> warning.group(1)))
                .containsExactlyInAnyOrder(named.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                         | ''
            ''                         | caches.names= enabled=true locks.lease=5s
            ''                         | store=JDBC
            ''                         | jdbc.data-source=dataSource
            ''                         | messages.topics.sold.publish=durable
            ''                         | problem-details=false
            store=jdbc caches.names=a  | caches.names=b,c
            store=jdbc caches.names=a  | store=jdbc
            store=local                | store=local peers.enabled=true
            enabled=false              | enabled=no store=redis
            peers.members.a=ws://a:1   | store=peers peers.members.b=ws://b:1
            """)
    void propertyThatTheBeansFollowCausesNoWarning(String built, String deployed, CapturedOutput output) {
        deploy(built, deployed);

        assertThat(output).doesNotContainPattern(WARNING);
    }

    @Test
    void warningHasBothValuesAndTheRemedy(CapturedOutput output) {
        deploy("store=local", "");

        assertThat(output)
                .contains(
                        "coordination.store is not set, but ahead-of-time processing chose the beans while it was local.",
                        ProcessedSettings.REMEDY);
    }

    private static void deploy(String built, String deployed) {
        new ProcessedSettings(environment(deployed), builds.computeIfAbsent(built, ProcessedSettingsTests::process))
                .postProcessBeanFactory(new DefaultListableBeanFactory());
    }

    /** Creates no bean, so nothing connects. */
    private static List<Decision> process(String properties) {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.setEnvironment(environment(properties));
            context.registerBean("dataSource", DataSource.class, () -> new DriverManagerDataSource());
            context.registerBean(LettuceConnectionFactory.class);
            context.register(Application.class);
            context.refreshForAotProcessing(new RuntimeHints());
            return SettingsAotProcessor.findDecisions(context.getBeanFactory());
        }
    }

    private static ConfigurableEnvironment environment(String settings) {
        Map<Boolean, List<String>> byIsVariable = Pattern.compile(" ")
                .splitAsStream(settings)
                .filter(setting -> !setting.isEmpty())
                .collect(Collectors.partitioningBy(setting -> setting.startsWith("COORDINATION_")));
        ConfigurableEnvironment environment = TestEnvironment.overriding(
                byIsVariable.get(false).stream().map("coordination."::concat).toArray(String[]::new));
        Map<String, Object> variables = new HashMap<>();
        byIsVariable.get(true).forEach(variable -> variables.put(variable.split("=")[0], variable.split("=")[1]));
        environment
                .getPropertySources()
                .replace("systemEnvironment", new SystemEnvironmentPropertySource("systemEnvironment", variables));
        ConfigurationPropertySources.attach(environment);
        return environment;
    }
}
