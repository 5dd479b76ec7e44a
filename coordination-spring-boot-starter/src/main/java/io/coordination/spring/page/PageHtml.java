package io.coordination.spring.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.util.HtmlUtils;

/** The page as one document, so that it works under any path. Its policy allows only this script and this style. */
final class PageHtml {
    private static final String TEXT = inline(inline(read("html"), "css"), "js");

    private PageHtml() {}

    /** With the CSRF token of Spring Security, if the request has one. */
    static String forThisRequest() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        Object csrf = request == null
                ? null
                : request.getAttribute(
                        "org.springframework.security.web.csrf.CsrfToken", RequestAttributes.SCOPE_REQUEST);
        BeanWrapperImpl token = csrf == null ? null : new BeanWrapperImpl(csrf);
        return TEXT.replace(
                "{{csrf}}",
                token == null
                        ? ""
                        : HtmlUtils.htmlEscape(
                                token.getPropertyValue("headerName") + " " + token.getPropertyValue("token")));
    }

    private static String inline(String html, String kind) {
        String text = read(kind);
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return html.replace("{{" + kind + "-hash}}", Base64.getEncoder().encodeToString(hash))
                    .replace("{{" + kind + "}}", text);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every Java platform has SHA-256.", e);
        }
    }

    private static String read(String kind) {
        try {
            return new ClassPathResource("page." + kind, PageHtml.class)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .replace("\r", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
