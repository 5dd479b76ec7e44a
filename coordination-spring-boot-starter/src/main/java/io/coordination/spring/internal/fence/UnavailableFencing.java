package io.coordination.spring.internal.fence;

import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** Reports the methods that expect fencing in an application without JDBC, such as one on MongoDB or R2DBC. */
public final class UnavailableFencing implements MethodFencing {

    /** By name, because Spring's support for transactions may be missing too. */
    private static final List<String> TRANSACTIONAL =
            List.of("org.springframework.transaction.annotation.Transactional", "jakarta.transaction.Transactional");

    @Override
    public void validate(FencedMethod method, List<String> problems) {
        if (method.isRequired() || writesInTransaction(method)) {
            method.reportObstacle(
                    "only JDBC and JPA transactions can be fenced, and there is no DataSource.", problems);
        }
    }

    private static boolean writesInTransaction(FencedMethod method) {
        return Stream.<AnnotatedElement>of(method.method(), method.targetClass())
                .map(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY))
                .flatMap(annotations -> TRANSACTIONAL.stream().map(name -> annotations.get(name)))
                .filter(MergedAnnotation::isPresent)
                .findFirst()
                .filter(nearest -> !nearest.getValue("readOnly", Boolean.class).orElse(false))
                .isPresent();
    }
}
