package io.coordination.spring.internal.monitoring;

import io.coordination.spring.actuate.Operator;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/** Lets an operator pause and resume a durable listener on all instances. */
@Endpoint(id = "pauselistener", defaultAccess = Access.NONE)
public record PauseListenerEndpoint(PauseActions actions) {

    @WriteOperation
    public PauseActions.Result pause(String name, SecurityContext security) {
        return actions.pause(name, Operator.of(security));
    }

    @DeleteOperation
    public PauseActions.Result resume(String name, SecurityContext security) {
        return actions.resume(name, Operator.of(security));
    }
}
