package io.coordination.compatibility.description;

import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.json.JsonMapper;

/** Records the events and observations that an application receives while it runs. */
final class Signals implements ObservationHandler<Observation.Context> {

    private final Set<Fact> facts = ConcurrentHashMap.newKeySet();

    Stream<Fact> facts() {
        return facts.stream();
    }

    @EventListener
    void heard(Object event) {
        if (event instanceof AuditApplicationEvent audit) {
            String subject = "audit event " + audit.getAuditEvent().getType();
            Json.fields(
                            subject,
                            JsonMapper.shared()
                                    .valueToTree(audit.getAuditEvent().getData()))
                    .forEach(facts::add);
        } else if (event.getClass().getName().startsWith("io.coordination.")) {
            String type = event.getClass().getSimpleName();
            facts.add(new Fact("event " + type, "type", event.getClass().getName()));
        }
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
        // The name may not be set until the observation stops
        return true;
    }

    @Override
    public void onStop(Observation.Context context) {
        if (!context.getName().startsWith("coordination.")) {
            return;
        }
        String subject = "observation " + context.getName();
        facts.add(new Fact(subject, "span", String.valueOf(context.getContextualName())));
        addKeys(subject, "low", context.getLowCardinalityKeyValues());
        addKeys(subject, "high", context.getHighCardinalityKeyValues());
    }

    private void addKeys(String subject, String cardinality, KeyValues values) {
        values.forEach(
                value -> facts.add(new Fact(subject, "key " + value.getKey(), "of " + cardinality + " cardinality")));
    }
}
