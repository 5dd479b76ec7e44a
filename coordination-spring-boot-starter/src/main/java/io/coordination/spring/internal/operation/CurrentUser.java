package io.coordination.spring.internal.operation;

import io.coordination.runtime.internal.Digests;
import io.coordination.runtime.internal.WarningLimit;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import reactor.core.publisher.Mono;

/** Identifies the authenticated user of a request by a digest of the name. It is empty if there is no such user. */
final class CurrentUser {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.operation");
    private static final WarningLimit WARNING = new WarningLimit();

    private static final boolean HAS_SECURITY = isPresent("org.springframework.security.core.Authentication");
    private static final boolean HAS_SERVLETS = isPresent("jakarta.servlet.ServletRequest")
            && isPresent("org.springframework.web.context.request.RequestContextHolder");

    private CurrentUser() {}

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, CurrentUser.class.getClassLoader());
    }

    static String ofThread() {
        Principal user = HAS_SECURITY ? Security.userOf(SecurityContextHolder.getContext()) : null;
        return digest(user == null && HAS_SERVLETS ? Servlets.user() : user);
    }

    private static String digest(@Nullable Principal user) {
        String name = user == null ? null : user.getName();
        return user == null || name == null || HAS_SECURITY && !Security.hasStableName(user)
                ? ""
                : HexFormat.of().formatHex(Digests.of("SHA-256", name.getBytes(StandardCharsets.UTF_8)));
    }

    /** Loaded only if Reactor is present. */
    static final class Reactive {

        /** Is empty unless Spring Security has put a user into the subscriber's context. */
        static Mono<String> ofSubscriber() {
            return HAS_SECURITY
                    ? ReactiveSecurityContextHolder.getContext()
                            .mapNotNull(Security::userOf)
                            .map(CurrentUser::digest)
                    : Mono.empty();
        }
    }

    private static final class Security {

        static @Nullable Principal userOf(SecurityContext context) {
            Authentication user = context.getAuthentication();
            return new AuthenticationTrustResolverImpl().isAnonymous(user) ? null : user;
        }

        /** Spring names an unknown principal by its {@code toString}, which may differ in each request. */
        static boolean hasStableName(Principal user) {
            Object principal = user instanceof Authentication known ? known.getPrincipal() : null;
            if (principal == null
                    || !user.getName()
                            .equals(principal.getClass().getName() + "@" + Integer.toHexString(principal.hashCode()))) {
                return true;
            }
            if (WARNING.once()) {
                log.warn(
                        "The principal {} has no name, so each user who knows the id of a durable operation gets its result. Let that class implement java.security.Principal. This is logged once.",
                        principal.getClass().getName());
            }
            return false;
        }
    }

    private static final class Servlets {

        static @Nullable Principal user() {
            return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
                    ? attributes.getRequest().getUserPrincipal()
                    : null;
        }
    }
}
