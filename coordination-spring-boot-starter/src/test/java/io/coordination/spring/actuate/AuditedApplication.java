package io.coordination.spring.actuate;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** An application that records its audit events. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class AuditedApplication {

    final List<AuditEvent> auditEvents = new CopyOnWriteArrayList<>();

    @EventListener
    void audit(AuditApplicationEvent event) {
        auditEvents.add(event.getAuditEvent());
    }

    List<String> auditedTypes() {
        return auditEvents.stream().map(AuditEvent::getType).toList();
    }
}
