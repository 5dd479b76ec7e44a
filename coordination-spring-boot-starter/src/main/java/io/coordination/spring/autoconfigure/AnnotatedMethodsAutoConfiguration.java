package io.coordination.spring.autoconfigure;

import io.coordination.spring.method.AnnotatedMethodsConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Import;

/** Auto-configuration for the starter's annotations. */
@AutoConfiguration(after = {CoordinationAutoConfiguration.class, AopAutoConfiguration.class})
@EnableConfigurationProperties(CoordinationProperties.class)
@Import(AnnotatedMethodsConfiguration.class)
public final class AnnotatedMethodsAutoConfiguration {}
