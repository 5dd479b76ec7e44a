package io.coordination;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/** The production classes of the core and starter modules, imported once. */
final class ProductClasses {

    static final JavaClasses ALL = ArchConfiguration.withThreadLocalScope(settings -> {
        // Do not resolve library classes, because importing them takes seconds
        settings.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("/io/coordination/test/"))
                .importPackages("io.coordination");
    });

    private ProductClasses() {}
}
