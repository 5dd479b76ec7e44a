package io.coordination.spring.page;

import io.coordination.runtime.internal.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.util.HtmlUtils;

/**
 * Builds the dashboard as a single document, so that it works under any path. Its content security policy allows only the
 * inlined script and style sheet.
 */
final class PageHtml {

    /** The scripts are concatenated into one module in this order. */
    private static final String[] SCRIPTS = {"dom.js", "actions.js", "charts.js", "sections.js", "js"};

    private static final String TEMPLATE = inline(inline(read("html"), "css", read("css")), "js", read(SCRIPTS));

    private PageHtml() {}

    /** Returns the dashboard, including Spring Security's CSRF token if the request has one. */
    static String forCurrentRequest() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        Object csrf = request == null
                ? null
                : request.getAttribute(
                        "org.springframework.security.web.csrf.CsrfToken", RequestAttributes.SCOPE_REQUEST);
        return TEMPLATE.replace("{{csrf}}", csrf == null ? "" : describe(new BeanWrapperImpl(csrf)));
    }

    private static String describe(BeanWrapperImpl token) {
        return HtmlUtils.htmlEscape(token.getPropertyValue("headerName") + " " + token.getPropertyValue("token"));
    }

    private static String inline(String html, String kind, String text) {
        byte[] hash = Digests.of("SHA-256", text.getBytes(StandardCharsets.UTF_8));
        return html.replace("{{" + kind + "-hash}}", Base64.getEncoder().encodeToString(hash))
                .replace("{{" + kind + "}}", text);
    }

    private static String read(String[] suffixes) {
        return Stream.of(suffixes).map(PageHtml::read).collect(Collectors.joining("\n"));
    }

    private static String read(String suffix) {
        try {
            return new ClassPathResource("page." + suffix, PageHtml.class)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
