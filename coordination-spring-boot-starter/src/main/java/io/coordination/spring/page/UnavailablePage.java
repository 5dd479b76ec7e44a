package io.coordination.spring.page;

import io.coordination.Internal;
import io.coordination.spring.message.JsonLibrary;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.util.MimeTypeUtils;

/**
 * Replaces the dashboard in an application without Jackson. Startup does not fail, because the application may simply be
 * exposing all endpoints.
 *
 * @hidden
 */
@Internal
@WebEndpoint(id = CoordinationPageEndpoint.ID)
public final class UnavailablePage {

    private static final int NOT_IMPLEMENTED = 501;
    private static final String REASON = "The endpoint \"" + CoordinationPageEndpoint.ID
            + "\" is exposed, but cannot show the dashboard without Jackson. " + JsonLibrary.MISSING_DEPENDENCY_HINT;

    /** Creates the endpoint and logs why the dashboard is unavailable. */
    public UnavailablePage() {
        LoggerFactory.getLogger("io.coordination.page").warn(REASON);
    }

    /** {@return the reason, as plain text} */
    @ReadOperation
    public WebEndpointResponse<String> reason() {
        return new WebEndpointResponse<>(REASON, NOT_IMPLEMENTED, MimeTypeUtils.TEXT_PLAIN);
    }
}
