package io.coordination;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.coordination.ProductClasses.STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.properties.ConditionalOnSetting;
import io.coordination.spring.internal.properties.SettingOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;

/** The rules for the classes of the starter. */
abstract class StarterRules {

    /**
     * Treats {@code x.internal} as part of {@code x}. Leaves out {@code spring.internal}, because released packages
     * contain both its settings and its callers.
     */
    static final class PackagesWithTheirInternals implements SliceAssignment {

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return name.startsWith("io.coordination.") && !name.contains(".spring.internal.")
                    ? SliceIdentifier.of(name.replaceFirst("\\.internal\\b.*", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "packages with their internal packages";
        }
    }

    @Test
    void autoConfigurationsArePublicAndFinal() {
        classes()
                .that()
                .areAnnotatedWith(AutoConfiguration.class)
                .should()
                .bePublic()
                .andShould()
                .haveModifier(JavaModifier.FINAL)
                .check(STARTER);
    }

    @Test
    void everyAutoConfigurationIsRegistered() {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null))
                .containsAll(STARTER.stream()
                        .filter(type -> type.isAnnotatedWith(AutoConfiguration.class))
                        .map(JavaClass::getName)
                        .toList());
    }

    @Test
    void beanMethodsArePackagePrivate() {
        methods()
                .that()
                .areAnnotatedWith(Bean.class)
                .should()
                .bePackagePrivate()
                .check(STARTER);
    }

    @Test
    void postProcessorBeanMethodsAreStatic() {
        methods()
                .that()
                .areAnnotatedWith(Bean.class)
                .and()
                .haveRawReturnType(DescribedPredicate.describe(
                        "a post processor", type -> type.isAssignableTo(BeanPostProcessor.class)))
                .should()
                .beStatic()
                .check(STARTER);
    }

    /** Beans of these types make Spring Boot's own beans back off, so the application would lose its executors. */
    @Test
    void noBeanReplacesApplicationExecutors() {
        methods()
                .that()
                .areAnnotatedWith(Bean.class)
                .should()
                .notHaveRawReturnType(DescribedPredicate.describe(
                        "an executor or scheduler",
                        type -> type.isAssignableTo(Executor.class) || type.isAssignableTo(TaskScheduler.class)))
                .check(STARTER);
    }

    /** Ahead-of-time processing finds a property only in a {@code SettingOutcome}. */
    @Test
    void conditionsReportTheirProperties() {
        assertThat(STARTER.stream()
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call ->
                                        call.getTarget().getFullName().endsWith(".ConditionContext.getEnvironment()")))
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .noneMatch(call -> call.getTargetOwner().isEquivalentTo(SettingOutcome.class)))
                        .map(JavaClass::getSimpleName))
                // The first only saves work, and the second reads properties of Spring Boot
                .containsExactlyInAnyOrder("OnOwnDurableTopicCondition", "OnEnabledCondition");
        classes()
                .that()
                .areAnnotatedWith(ConditionalOnSetting.class)
                .should()
                .beMetaAnnotatedWith(Configuration.class)
                .because("the outcome of a member of a nested condition is not reported")
                .check(STARTER);
    }

    @Test
    void componentScanIsNotUsed() {
        noClasses().should().beAnnotatedWith(ComponentScan.class).check(STARTER);
    }

    /** Jackson 2 cannot write a time without a further module. */
    @Test
    void everyTimeInAResponseIsIsoText() {
        methods()
                .that()
                .areDeclaredInClassesThat(DescribedPredicate.describe(
                        "are responses of endpoints",
                        type -> type.isRecord()
                                && type.getName().matches(".*\\.actuate\\..*(Report|Row|Endpoint)\\b.*")))
                .and(DescribedPredicate.describe(
                        "return a component",
                        method ->
                                method.getOwner().tryGetField(method.getName()).isPresent()))
                .and()
                .areNotStatic()
                .and()
                .haveRawReturnType(JavaClass.Predicates.resideInAPackage("java.time"))
                .should()
                .beAnnotatedWith("io.coordination.spring.actuate.IsoText")
                .check(STARTER);
    }

    /** A voter uses its own sockets and must not require a web server. */
    @Test
    void linksDoNotDependOnWebServer() {
        noClasses()
                .that()
                .resideInAPackage("io.coordination.stomp..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache..", "jakarta..")
                .check(STARTER);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().assignedFrom(new PackagesWithTheirInternals())
                .should()
                .beFreeOfCycles()
                .check(STARTER);
    }

    @Test
    void featuresAreFreeOfCycles() {
        slices().matching("io.coordination.spring.internal.(*)")
                .should()
                .beFreeOfCycles()
                .check(STARTER);
    }

    @Test
    void jdbcPackagesAreFreeOfCycles() {
        slices().matching("io.coordination.jdbc.internal.(*)")
                .should()
                .beFreeOfCycles()
                .check(STARTER);
    }

    @Test
    void featuresKnowNoConfigurationClass() {
        noClasses()
                .that()
                .resideInAPackage("..spring.internal..")
                .should()
                .dependOnClassesThat()
                .areMetaAnnotatedWith(Configuration.class)
                .check(STARTER);
    }

    /** {@code DataSources} is exempt, because choosing among the application's beans is its job. */
    @Test
    void runtimesLookUpNoBeans() {
        noClasses()
                .that()
                .implement(FeatureRuntime.class)
                .and()
                .doNotHaveSimpleName("DataSources")
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "a bean factory is asked",
                        call -> call.getTargetOwner().isAssignableTo(BeanFactory.class)
                                && !call.getName().equals("equals")))
                .check(STARTER);
    }

    @Test
    void onlyTheConnectionPackageObtainsConnections() {
        noClasses()
                .that()
                .resideOutsideOfPackage("..jdbc.internal.connection..")
                .and()
                .areNotAssignableTo(DataSource.class)
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "obtains a connection",
                        call -> call.getName().equals("getConnection")
                                && call.getTargetOwner().isAssignableTo(DataSource.class)))
                .check(STARTER);
    }

    /** {@code Workers} creates threads that inherit no thread-locals. */
    @Test
    void threadsComeFromWorkers() {
        noClasses()
                .should()
                .callConstructorWhere(DescribedPredicate.describe(
                        "creates a thread",
                        call -> call.getTargetOwner().isAssignableTo(Thread.class)
                                || call.getTargetOwner().isAssignableTo(Executor.class)
                                        && !call.getTargetOwner().getName().startsWith("io.coordination.")))
                .check(STARTER);
    }

    /** The JDK's thread for these methods never ends, and keeps the class loader of the application. */
    @Test
    void timeoutsComeFromDelays() {
        noClasses()
                .should()
                .callMethodWhere(DescribedPredicate.describe(
                        "uses the JDK's timer",
                        call -> call.getTargetOwner().isAssignableTo(CompletableFuture.class)
                                && call.getName().matches("orTimeout|completeOnTimeout|delayedExecutor")))
                .check(STARTER);
    }
}
