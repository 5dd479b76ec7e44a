package io.coordination.spring.autoconfigure;

import io.coordination.channel.Channel;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.link.LinkRuntime;
import io.coordination.spring.permits.PermitLimits;
import org.springframework.beans.factory.ObjectProvider;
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
    PermitLimits coordinationPermitLimits(CoordinationProperties properties) {
        PermitLimits limits = new PermitLimits();
        properties.locks().names().forEach((name, settings) -> {
            if (settings.permits() != null) {
                limits.lockNamed(name, settings.permits());
            }
        });
        return limits;
    }

    @Bean
    FeatureRuntime coordinationPermitRuntime(
            ObjectProvider<PermitLimits> limits,
            CoordinationNode node,
            LinkRuntime links,
            ObjectProvider<Channel> channel) {
        return lifecycles -> lifecycles
                .add("PermitLimits", Phases.RECEIVERS)
                .behind(links.gate)
                .onFirstStart(() -> {
                    if (!node.store().equals("local")) {
                        limits.getObject().compareWithPeers(channel.getObject());
                    }
                });
    }
}
