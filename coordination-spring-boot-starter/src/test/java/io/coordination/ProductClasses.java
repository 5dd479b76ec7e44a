package io.coordination;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The production classes of the published modules, imported once. */
final class ProductClasses {

    private static final DescribedPredicate<JavaClass> IS_IN_STARTER = resideInAnyPackage(
            "io.coordination.annotation..",
            "io.coordination.jdbc..",
            "io.coordination.kotlin..",
            "io.coordination.redis..",
            "io.coordination.spring..",
            "io.coordination.stomp..");

    static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.contains("/io/coordination/support/"))
            .importPackages("io.coordination");

    static final JavaClasses CORE_AND_STARTER = ALL.that(resideOutsideOfPackage("io.coordination.test.."));

    static final JavaClasses STARTER = ALL.that(IS_IN_STARTER);

    static final JavaClasses CORE = CORE_AND_STARTER.that(DescribedPredicate.not(IS_IN_STARTER));

    private ProductClasses() {}

    static JavaClass topLevelClassOf(JavaClass type) {
        return type.getEnclosingClass().map(ProductClasses::topLevelClassOf).orElse(type);
    }
}
