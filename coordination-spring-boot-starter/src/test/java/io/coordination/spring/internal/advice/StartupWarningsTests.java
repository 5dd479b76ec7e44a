package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.LeaderOnly;
import io.coordination.annotation.SchedulerLock;
import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.adapter.CoordinationLockProvider;
import io.coordination.spring.autoconfigure.internal.startup.SpringVersions;
import io.coordination.spring.internal.fence.MethodFencing;
import io.coordination.spring.internal.lifecycle.Applications;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.OverridingClassLoader;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** Tests the warnings about mistakes that would otherwise be silent. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class StartupWarningsTests {

    private static final Pattern SELF_INVOCATION = Pattern.compile("\\.(\\w+)\\([^)]*\\) calls \\S+\\.(\\w+)\\(");

    @RegisterExtension
    final Applications applications = new Applications();

    private void start(Class<?>... beans) {
        applications.start("NONE", List.of(beans), "coordination.store=local");
    }

    private static List<String> selfInvocations(CapturedOutput output) {
        return SELF_INVOCATION
                .matcher(output.getAll())
                .results()
                .map(call -> call.group(1) + ">" + call.group(2))
                .toList();
    }

    @Transactional
    public static class Documents {

        @WithLock
        public void write() {}

        @WithLock
        @Transactional(readOnly = true)
        public void read() {}

        @WithLock(fenced = false)
        public void writeWithVersion() {}
    }

    @Test
    void transactionsWithoutJdbcAreReportedAsNotFenced(CapturedOutput output) {
        new ApplicationContextRunner()
                .withClassLoader(new FilteredClassLoader("org.springframework.jdbc"))
                .withUserConfiguration(Documents.class, Applications.Base.class)
                .withPropertyValues("coordination.store=local")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(MethodFencing.class));

        assertThat(output).containsOnlyOnce("is not fenced").contains("Documents.write is not fenced");
    }

    abstract static class Template {

        public void inherited() {
            ship(1);
        }

        public abstract void ship(long id);
    }

    static class Mistaken extends Template {

        @Override
        @WithLock(name = "order", key = "#p0")
        public void ship(long id) {}

        @AtomicOperation(name = "charge")
        public void charge() {}

        @LeaderOnly("expiry")
        public void expire() {}

        public void direct(boolean isFirst, double weight) {
            ship(isFirst ? (long) weight : 2L);
            charge();
            expire();
        }

        public void lambda(List<Long> ids) {
            ids.forEach(id -> ship(id + 1));
        }

        public void reference(List<Long> ids) {
            ids.forEach(this::ship);
        }

        public Runnable innerClass() {
            return new Runnable() {
                @Override
                public void run() {
                    ship(1);
                }
            };
        }

        public void helper() {
            shipWith(this);
        }

        private static void shipWith(Mistaken self) {
            self.ship(1);
        }

        @WithLock(name = "stock")
        public void otherLock() {
            try {
                ship(1);
            } finally {
                charge();
            }
        }
    }

    @Test
    void callOnTheSameObjectIsReported(CapturedOutput output) {
        start(Mistaken.class);

        assertThat(selfInvocations(output))
                .containsExactlyInAnyOrder(
                        "inherited>ship",
                        "direct>ship",
                        "direct>charge",
                        "direct>expire",
                        "lambda>ship",
                        "reference>ship",
                        "innerClass>ship",
                        "helper>ship",
                        "otherLock>ship",
                        "otherLock>charge");
        assertThat(output).contains("it takes no lock. Move the called method to another bean");
    }

    static class Careful {

        private final Careful self;

        Careful(@Lazy Careful self) {
            this.self = self;
        }

        @WithLock(name = "order", key = "#p0")
        public void ship(long id) {
            if (id > 0) {
                ship(0);
            }
        }

        @WithLock(name = "order", key = "#p0")
        @AtomicOperation(name = "sell", rollback = "undo")
        public void sell(long id) {
            prepare(id);
        }

        void undo(long id) {
            ship(id);
        }

        private void prepare(long id) {
            ship(id);
        }

        public void throughTheProxy(List<Long> ids) {
            self.ship(ids.size());
            ids.forEach(self::ship);
            ids.forEach(id -> self.ship(id + 1));
        }

        public void onAnotherObject(Careful other) {
            other.ship(hashCode());
        }
    }

    @Test
    void callUnderTheSameLockOrThroughTheProxyIsNotReported(CapturedOutput output) {
        start(Careful.class);

        assertThat(selfInvocations(output)).isEmpty();
    }

    @Test
    void unreadableClassFileDoesNotFailTheStart(CapturedOutput output) throws Exception {
        ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.startsWith(StartupWarningsTests.class.getName());
            }

            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream("not a class file".getBytes(StandardCharsets.UTF_8));
            }
        };
        Class<?> type = loader.loadClass(Mistaken.class.getName());

        SelfInvocations.warn(
                type,
                Map.of(
                        type.getMethod("ship", long.class),
                        new SelfInvocations.Annotations(
                                Set.of(new SelfInvocations.Lock("order", "", "")), null, false, List.of())));

        assertThat(output).doesNotContain("on the same object");
    }

    static class Invoices {

        @Scheduled(cron = "0 0 3 29 2 *")
        @SchedulerLock(name = "invoices")
        public void send() {}
    }

    @EnableScheduling
    static class Scheduling {}

    @Test
    void jobWithoutSchedulingIsReported(CapturedOutput output) {
        start(Invoices.class, Scheduling.class);
        assertThat(output).doesNotContain("never runs");

        start(Invoices.class);
        assertThat(output).containsPattern("Invoices.send\\(\\): this job never runs.*@EnableScheduling");
    }

    static class WrongImport {

        @net.javacrumbs.shedlock.spring.annotation.SchedulerLock(name = "invoices")
        public void send() {}
    }

    @EnableSchedulerLock(defaultLockAtMostFor = "10m")
    static class ShedLock {

        @Bean
        LockProvider lockProvider(DistributedLockManager locks) {
            return new CoordinationLockProvider(locks);
        }
    }

    @Test
    void annotationOfShedLockIsReportedUnlessShedLockAppliesIt(CapturedOutput output) {
        start(WrongImport.class, ShedLock.class);
        assertThat(output).doesNotContain("ShedLock is not enabled");

        start(WrongImport.class);
        assertThat(output)
                .containsPattern("WrongImport.send\\(\\) has ShedLock's @SchedulerLock.*io.coordination.annotation");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "coordination, false"})
    void probeThatIncludesTheStoreIsReported(String excluded, boolean isReported, CapturedOutput output) {
        applications.start(
                "NONE",
                List.of(),
                "coordination.store=local",
                "management.endpoint.health.group.liveness.include=*",
                "management.endpoint.health.group.liveness.exclude=" + excluded);

        assertThat(output.getAll().contains("The health group liveness includes coordination"))
                .isEqualTo(isReported);
    }

    @ParameterizedTest
    @CsvSource({"4.1.2, 7.0.10, false", "3.5.0, 6.2.7, false", "4.1.2, 6.2.7, true"})
    void mixedGenerationsAreFound(String boot, String jdbc, boolean isMixed, @TempDir Path folder) throws IOException {
        URL[] jars = {
            createJar(folder.resolve("spring-boot-" + boot + ".jar"), "boot/SpringApplication"),
            createJar(folder.resolve("spring-jdbc-" + jdbc + ".jar"), "jdbc/core/JdbcTemplate")
        };
        try (URLClassLoader loader = new URLClassLoader(jars, null)) {
            assertThat(SpringVersions.findMix(loader).orElse(""))
                    .matches(isMixed ? ".*spring-jdbc-6.2.7 and spring-boot-4.1.2.*enforcedPlatform.*" : "");
        }
    }

    private static URL createJar(Path file, String type) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
            jar.putNextEntry(new ZipEntry("org/springframework/" + type + ".class"));
        }
        return file.toUri().toURL();
    }
}
