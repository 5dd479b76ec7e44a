package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.spring.method.ConfiguredLocks;
import io.coordination.spring.permits.PermitLimits;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for comparing permit limits with linked instances. */
@AutoConfiguration(after = CoordinationAutoConfiguration.class)
@ConditionalOnSingleCandidate(Channel.class)
@ConditionalOnBean(name = "coordinationLockManager")
public final class PermitLimitsAutoConfiguration {

    @Bean
    PermitLimits coordinationPermitLimits(ConfiguredLocks configured) {
        PermitLimits limits = new PermitLimits();
        configured.names().forEach((name, settings) -> {
            if (settings.permits() != null) {
                limits.lockNamed(name, settings.permits());
            }
        });
        return limits;
    }
}
