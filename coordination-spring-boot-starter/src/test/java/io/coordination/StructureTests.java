package io.coordination;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.coordination.ProductClasses.CORE_AND_STARTER;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the structure of the published modules. It is one class, so that only one JVM imports their bytecode. */
@Tag("integration")
class StructureTests {

    @Test
    void noClassIsNamedUtilOrAbstract() {
        noClasses()
                .should()
                .haveNameMatching(".*Utils?(\\$.*)?")
                .orShould()
                .resideInAnyPackage("..util..", "..utils..")
                .orShould()
                .haveSimpleNameStartingWith("Abstract")
                .check(CORE_AND_STARTER);
    }

    @Test
    void everyPackageIsNullMarked() {
        assertThat(CORE_AND_STARTER.stream().map(JavaClass::getPackage).distinct())
                .allMatch(found -> found.isAnnotatedWith(NullMarked.class), "has a @NullMarked package-info");
    }

    @Nested
    class Core extends CoreRules {}

    @Nested
    class Starter extends StarterRules {}

    @Nested
    class FileCycles extends FileCycleRules {}

    @Nested
    class PackageDiagram extends PackageDiagramRules {}

    @Nested
    class PublicApi extends PublicApiRules {}

    @Nested
    class Introspection extends IntrospectionRules {}

    @Nested
    class DialectBoundary extends DialectBoundaryRules {}
}
