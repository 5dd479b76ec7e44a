package io.coordination.spring.actuate;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * Retires a listener of a durable topic, by order of an operator. That deletes its backlog. Any instance can do so. Each retirement is
 * logged and published as an audit event of type {@code LISTENER_RETIRED}.
 */
@Endpoint(id = "retirelistener", defaultAccess = Access.NONE)
public final class RetireListenerEndpoint {

    private final DurableOrders orders;

    public RetireListenerEndpoint(DurableOrders orders) {
        this.orders = orders;
    }

    /** The result of the order. */
    public record Retired(boolean retired, String outcome) {}

    /** Refuses while a running instance has the listener. */
    @WriteOperation
    public Retired retire(String topic, String listener, SecurityContext security) {
        DurableOrders.Result result = orders.retire(topic, listener, Operator.of(security));
        return new Retired(result.count() > 0, result.outcome());
    }
}
