package io.coordination.stomp;

import io.coordination.runtime.internal.Digests;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and validates the HTTP upgrade request and response for STOMP over WebSocket (RFC 6455, section 4). */
final class HttpUpgrade {

    private static final String VERSION = "13";
    private static final String SUB_PROTOCOL = "v12.stomp";
    private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int KEY_BYTES = 16;

    private static final Pattern STATUS_LINE =
            Pattern.compile("HTTP/(?<version>1\\.[0-9]) (?<status>[1-5][0-9]{2})( .*)?", Pattern.DOTALL);
    private static final Pattern REQUEST_LINE = Pattern.compile("(?<method>" + HttpHead.TOKEN
            + ") (?i:https?://[^/\\s]++)?(?<path>[^\\s?#]+)(\\?[^\\s#]*)? HTTP/(?<version>1\\.[0-9])");
    private static final Pattern HOST = Pattern.compile("[!-~&&[^,/?#]]+");
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");
    private static final Pattern TOKEN = Pattern.compile(HttpHead.TOKEN);
    private static final Pattern PARAMETER =
            Pattern.compile(HttpHead.TOKEN + "(\\s*=\\s*(" + HttpHead.TOKEN + "|\"[^\"\\s]+\"))?");

    private HttpUpgrade() {}

    static String newKey() {
        byte[] random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        return Base64.getEncoder().encodeToString(random);
    }

    static String request(URI target, String key) {
        String path = target.getRawPath() + (target.getRawQuery() == null ? "" : "?" + target.getRawQuery());
        return "GET " + path + " HTTP/1.1\r\nHost: " + target.getRawAuthority()
                + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: " + VERSION
                + "\r\nSec-WebSocket-Key: " + key + "\r\nSec-WebSocket-Protocol: " + SUB_PROTOCOL + "\r\n\r\n";
    }

    /** Returns the request path without the query string. */
    static String path(HttpHead request) throws BadInputException {
        return firstLine(request, REQUEST_LINE).group("path");
    }

    static boolean isWebSocketUpgrade(HttpHead request) {
        return containsToken(request, "Upgrade", "websocket")
                && containsToken(request, "Connection", "upgrade")
                && request.singleValue("Sec-WebSocket-Version").equals(VERSION);
    }

    /**
     * Returns the response that accepts the upgrade, without any extension.
     *
     * @throws BadInputException if the request violates RFC 6455
     */
    static String response(HttpHead request) throws BadInputException {
        Matcher line = firstLine(request, REQUEST_LINE);
        String key = request.singleValue("Sec-WebSocket-Key");
        List<String> protocols = request.elements("Sec-WebSocket-Protocol");
        require(line.group("method").equals("GET"), "the method must be GET");
        requireHttp11(line);
        require(HOST.matcher(request.singleValue("Host")).matches(), "there must be one valid Host");
        require(KEY.matcher(key).matches(), "there must be one Sec-WebSocket-Key of 16 bytes in base64");
        // The WebSocket client of JDK 17 sends a content length of 0
        require(
                request.values("Transfer-Encoding").isEmpty()
                        && request.values("Content-Length").stream().allMatch("0"::equals),
                "there must be no body");
        require(
                protocols.stream().allMatch(TOKEN.asMatchPredicate())
                        && Set.copyOf(protocols).size() == protocols.size(),
                "Sec-WebSocket-Protocol must list distinct names");
        require(
                request.elements("Sec-WebSocket-Extensions").stream().allMatch(HttpUpgrade::isValidExtension),
                "Sec-WebSocket-Extensions must list names with parameters");
        return "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                + computeAcceptKey(key) + "\r\n"
                + (protocols.contains(SUB_PROTOCOL) ? "Sec-WebSocket-Protocol: " + SUB_PROTOCOL + "\r\n" : "") + "\r\n";
    }

    private static boolean isValidExtension(String offer) {
        String[] parts = offer.split(";", -1);
        return TOKEN.matcher(parts[0].strip()).matches()
                && Arrays.stream(parts).skip(1).map(String::strip).allMatch(PARAMETER.asMatchPredicate());
    }

    static int status(HttpHead response) throws BadInputException {
        return Integer.parseInt(firstLine(response, STATUS_LINE).group("status"));
    }

    /** Validates a response with status 101 against the key of its request. */
    static void validateResponse(HttpHead response, String key) throws BadInputException {
        requireHttp11(firstLine(response, STATUS_LINE));
        require(response.singleValue("Upgrade").equalsIgnoreCase("websocket"), "Upgrade must be websocket");
        require(containsToken(response, "Connection", "upgrade"), "Connection must list Upgrade");
        require(
                response.singleValue("Sec-WebSocket-Accept").equals(computeAcceptKey(key)),
                "Sec-WebSocket-Accept must match the key");
        require(
                response.elements("Sec-WebSocket-Extensions").isEmpty(),
                "there must be no extension, as none was requested");
    }

    static boolean isStomp(HttpHead response) {
        return response.singleValue("Sec-WebSocket-Protocol").equals(SUB_PROTOCOL);
    }

    private static String computeAcceptKey(String key) {
        byte[] hash = Digests.of("SHA-1", (key + GUID).getBytes(StandardCharsets.US_ASCII));
        return Base64.getEncoder().encodeToString(hash);
    }

    private static Matcher firstLine(HttpHead head, Pattern pattern) throws BadInputException {
        Matcher matcher = pattern.matcher(head.firstLine());
        require(matcher.matches(), "it does not speak HTTP");
        return matcher;
    }

    private static void requireHttp11(Matcher firstLine) throws BadInputException {
        require(!firstLine.group("version").equals("1.0"), "the version must be HTTP/1.1");
    }

    private static boolean containsToken(HttpHead head, String header, String token) {
        return head.elements(header).stream().anyMatch(token::equalsIgnoreCase);
    }

    private static void require(boolean condition, String message) throws BadInputException {
        if (!condition) {
            throw BadInputException.malformed(message);
        }
    }
}
