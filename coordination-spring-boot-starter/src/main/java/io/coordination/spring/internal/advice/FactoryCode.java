package io.coordination.spring.internal.advice;

import io.coordination.annotation.CausalListener;
import io.coordination.spring.internal.annotation.AnnotationIndex;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * Reads the code of a lazy {@code @Bean} method or of a factory bean that declares only an abstract type. If it creates
 * a listener, that bean must exist at startup, because nothing else may ever ask for it.
 */
final class FactoryCode {

    private FactoryCode() {}

    static boolean createsUndeclaredListener(ConfigurableListableBeanFactory beans, String name) {
        try {
            if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
                    || !definition.isSingleton()) {
                return false;
            }
            Class<?> declared = Objects.requireNonNullElse(beans.getType(name, false), Object.class);
            if (declared != Object.class && !Modifier.isAbstract(declared.getModifiers())) {
                return false;
            }
            Object factory = beans.getSingleton(name);
            Method method = definition.getResolvedFactoryMethod();
            List<String> created = factory != null
                    ? findCreatedClasses(ClassUtils.getUserClass(factory), any -> true)
                    : method != null
                            ? findCreatedClasses(method.getDeclaringClass(), method.getName()::equals)
                            : List.of();
            return created.stream()
                    .map(type -> ClassUtils.resolveClassName(type, beans.getBeanClassLoader()))
                    .anyMatch(type -> declared.isAssignableFrom(type)
                            && AnnotationIndex.contains(type, List.of(CausalListener.class)));
        } catch (IOException | RuntimeException | LinkageError failure) {
            LoggerFactory.getLogger(FactoryCode.class)
                    .debug("Could not read how the bean {} is created", name, failure);
            return false;
        }
    }

    private static List<String> findCreatedClasses(Class<?> factory, Predicate<String> methods) throws IOException {
        List<String> created = new ArrayList<>();
        MethodVisitor code = new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
            @Override
            public void visitTypeInsn(int opcode, String type) {
                if (opcode == Opcodes.NEW) {
                    created.add(type.replace('/', '.'));
                }
            }
        };
        try (InputStream file = factory.getResourceAsStream(ClassUtils.getClassFileName(factory))) {
            CallsOnThis.visit(
                    new ClassReader(file),
                    (signature, access) -> methods.test(signature.substring(0, signature.indexOf('('))) ? code : null);
        }
        return created;
    }
}
