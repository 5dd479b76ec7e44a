package io.coordination;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.TaskScheduler;

@AnalyzeClasses(
        packages = {
            "io.coordination.annotation",
            "io.coordination.spring",
            "io.coordination.jdbc",
            "io.coordination.kotlin",
            "io.coordination.redis",
            "io.coordination.stomp"
        },
        importOptions = ArchitectureTests.OnlyStarterMainClasses.class)
@ArchTag("integration")
class ArchitectureTests {

    static final class OnlyStarterMainClasses implements ImportOption {

        @Override
        public boolean includes(com.tngtech.archunit.core.importer.Location location) {
            return location.contains("coordination-spring-boot-starter/target/classes");
        }
    }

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

    @ArchTest
    static final ArchRule autoConfigurationsArePublicAndFinal = classes()
            .that()
            .areAnnotatedWith(AutoConfiguration.class)
            .should()
            .bePublic()
            .andShould()
            .haveModifier(JavaModifier.FINAL);

    @ArchTest
    static void everyAutoConfigurationIsRegistered(JavaClasses classes) {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null))
                .containsAll(classes.stream()
                        .filter(type -> type.isAnnotatedWith(AutoConfiguration.class))
                        .map(JavaClass::getName)
                        .toList());
    }

    @ArchTest
    static final ArchRule beanMethodsArePackagePrivate =
            methods().that().areAnnotatedWith(Bean.class).should().bePackagePrivate();

    @ArchTest
    static final ArchRule postProcessorBeanMethodsAreStatic = methods()
            .that()
            .areAnnotatedWith(Bean.class)
            .and()
            .haveRawReturnType(DescribedPredicate.describe(
                    "a post processor", type -> type.isAssignableTo(BeanPostProcessor.class)))
            .should()
            .beStatic();

    /** Beans of these types make Spring Boot's own beans back off, so the application would lose its executors. */
    @ArchTest
    static final ArchRule noBeanReplacesApplicationExecutors = methods()
            .that()
            .areAnnotatedWith(Bean.class)
            .should()
            .notHaveRawReturnType(DescribedPredicate.describe(
                    "an executor or scheduler",
                    type -> type.isAssignableTo(Executor.class) || type.isAssignableTo(TaskScheduler.class)));

    @ArchTest
    static final ArchRule componentScanIsNotUsed = noClasses().should().beAnnotatedWith(ComponentScan.class);

    /** A voter uses its own sockets and must not require a web server. */
    @ArchTest
    static final ArchRule linksDoNotDependOnWebServer = noClasses()
            .that()
            .resideInAPackage("io.coordination.stomp..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "jakarta..");

    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            slices().assignedFrom(new PackagesWithTheirInternals()).should().beFreeOfCycles();

    @ArchTest
    static final ArchRule featuresAreFreeOfCycles =
            slices().matching("io.coordination.spring.internal.(*)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule featuresKnowNoConfigurationClass = noClasses()
            .that()
            .resideInAPackage("..spring.internal..")
            .should()
            .dependOnClassesThat()
            .areMetaAnnotatedWith(Configuration.class);

    @ArchTest
    static final ArchRule noClassIsNamedUtilOrAbstract =
            noClasses().should().haveNameMatching(".*Utils?(\\$.*)?").orShould().haveSimpleNameStartingWith("Abstract");

    @ArchTest
    static void everyPackageIsNullMarked(JavaClasses classes) throws ClassNotFoundException {
        for (JavaClass type : classes) {
            assertThat(Class.forName(type.getPackageName() + ".package-info").isAnnotationPresent(NullMarked.class))
                    .as(type.getPackageName())
                    .isTrue();
        }
    }

    @ArchTest
    static final ArchRule onlyTheConnectionPackageObtainsConnections = noClasses()
            .that()
            .resideOutsideOfPackage("..jdbc.internal.connection..")
            .and()
            .areNotAssignableTo(DataSource.class)
            .should()
            .callMethodWhere(DescribedPredicate.describe(
                    "obtains a connection",
                    call -> call.getName().equals("getConnection")
                            && call.getTargetOwner().isAssignableTo(DataSource.class)));

    /** {@code Workers} creates threads that inherit no thread-locals. */
    @ArchTest
    static final ArchRule threadsComeFromWorkers = noClasses()
            .should()
            .callConstructorWhere(DescribedPredicate.describe(
                    "creates a thread",
                    call -> call.getTargetOwner().isAssignableTo(Thread.class)
                            || call.getTargetOwner().isAssignableTo(Executor.class)
                                    && !call.getTargetOwner().getName().startsWith("io.coordination.")));
}
