package io.coordination;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type, method or constructor that is public only so that the library's own packages can reach it. Applications
 * should not use it, and Javadoc leaves it out. On a type, the annotation also applies to its members and nested types.
 *
 * <p>It may change in any release, like the implementation code in packages named {@code internal}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Internal {}
