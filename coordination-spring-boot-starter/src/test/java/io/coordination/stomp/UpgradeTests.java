package io.coordination.stomp;

import static io.coordination.stomp.RawSocketClient.UPGRADE;
import static io.coordination.stomp.RawSocketClient.frame;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.channel.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the opening and closing handshakes of RFC 6455 at both ends. Each row replaces one part of a valid message. */
@Tag("integration")
class UpgradeTests {

    private final TestHub hub = TestHub.acceptingAll();

    @AfterEach
    void close() {
        hub.close();
    }

    private String responseTo(String input) throws IOException {
        return RawSocketClient.exchange(hub.transport.port(), input);
    }

    private static String replacePart(String valid, String part, String replacement) {
        assertThat(valid).contains(part.translateEscapes());
        return valid.replace(part.translateEscapes(), replacement.translateEscapes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET            | POST
            GET            | HEAD
            GET            | get
            HTTP/1.1       | HTTP/1.0
            HTTP/1.1       | HTTP/2.0
            /coordination  | /coordination#part
            Host:          | Other:
            Host: here     | Host:
            Host: here     | Host: here, there
            Host: here     | Host: here\\r\\nhost: here
            Host: here     | Host : here
            Host: here     | \\sHost: here
            Host: here     | Host: here\\r\\nA: b\\r\\n folded: c
            Host: here     | Host: here\\r\\n\\t
            Host: here     | Host: here\\rA: b
            Host: here     | Host: here\\r\\nA: \\0
            Host: here     | Host: here\\r\\nA(: b
            Host: here     | Host: here\\r\\nContent-Length: 1
            Host: here     | Host: here\\r\\nTransfer-Encoding: chunked
            Host: here     | Host: here\\r\\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==
            Host: here     | Host: here\\r\\nSec-WebSocket-Extensions: a; =b
            -Key:          | -Other:
            AA==           | AA
            AA==           | AAAA
            v12.stomp      | v12.stomp, v12.stomp
            v12.stomp      | v12 stomp
            """)
    void invalidRequestIsRejectedAndCounted(String part, String replacement) throws IOException {
        assertThat(responseTo(replacePart(UPGRADE, part, replacement))).startsWith("HTTP/1.1 400 ");
        assertThat(hub.refusals).containsExactly(Cause.MALFORMED);
        assertThat(hub.endpoints).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Version: 13         | Version: 8
            Version: 13         | Version: 13\\r\\nSec-WebSocket-Version: 13
            Upgrade: websocket  | Upgrade: h2c
            Connection: Upgrade | Connection: close
            """)
    void otherProtocolGetsUpgradeRequiredWithTheVersion(String part, String replacement) throws IOException {
        assertThat(responseTo(replacePart(UPGRADE, part, replacement)))
                .startsWith("HTTP/1.1 426 ")
                .contains("Sec-WebSocket-Version: 13");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Host: here          | Content-Length: 0\\r\\nHost: [::1]:7000\\r\\nUser-Agent: Java-http-client/17.0.15
            Host: here          | hOsT:\\there\\t
            Host: here          | Host: here\\r\\nSec-WebSocket-Extensions: permessage-deflate; a; b="1", c;d=2
            GET /coordination   | \\r\\nGET http://here/coordination?a=b
            Connection: Upgrade | Connection: keep-alive\\r\\nConnection: te, upgrade
            v12.stomp           | v11.stomp, v12.stomp
            \\r\\n              | \\n
            """)
    void validRequestOpensAWebSocket(String part, String replacement) throws IOException {
        assertThat(responseTo(replacePart(UPGRADE, part, replacement)))
                .startsWith("HTTP/1.1 101 ")
                .contains("Sec-WebSocket-Protocol: v12.stomp");
        assertThat(hub.refusals).isEmpty();
    }

    @Test
    void oversizedRequestIsRejectedAndCounted() throws IOException {
        assertThat(responseTo("GET / HTTP/1.1\r\nName: " + "x".repeat(Limits.MAX_HEAD_BYTES)))
                .startsWith("HTTP/1.1 400 ");
        assertThat(hub.refusals).containsExactly(Cause.TOO_LARGE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HTTP/1.1            | HTTP/1.0                                           | must be HTTP/1.1
            Upgrade: websocket  | Upgrade: websocket, h2c                            | Upgrade must be websocket
            Connection: Upgrade | Connection: close                                  | Connection must list Upgrade
            Connection:         | Other:                                             | Connection must list Upgrade
            Connection:         | Connection :                                       | without whitespace
            Accept:\\s          | Accept: x                                          | must match the key
            Connection:         | Sec-WebSocket-Accept: x\\r\\nConnection:           | must match the key
            Connection:         | Sec-WebSocket-Extensions: deflate\\r\\nConnection: | no extension
            v12.stomp           | v12.stomp, chat                                    | does not support STOMP
            """)
    void dialerRejectsAnInvalidResponse(String part, String replacement, String expectedMessage) throws Exception {
        TestEndpoint endpoint = dialAndRespond(part, replacement);
        assertThat(endpoint.closeReason()).contains(expectedMessage);
        assertThat(endpoint.pipe).isNotDone();
    }

    @Test
    void dialerAcceptsResponseOfLegacyTomcatServer() throws Exception {
        TestEndpoint endpoint = dialAndRespond(
                "Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade",
                "\r\nUpgrade: websocket\r\nConnection: upgrade\r\nDate: Sat, 26 Dec 2026 16:00:00 GMT");
        assertThat(endpoint.pipe()).isNotNull();
    }

    private TestEndpoint dialAndRespond(String part, String replacement) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            TestEndpoint endpoint = TestEndpoint.silent();
            hub.transport.dial(URI.create("ws://localhost:" + server.getLocalPort()), endpoint);
            try (Socket socket = server.accept()) {
                HttpHead.Reader reader = new HttpHead.Reader();
                HttpHead request = null;
                while (request == null) {
                    request = reader.read(ByteBuffer.wrap(
                            new byte[] {(byte) socket.getInputStream().read()}));
                }
                String response = replacePart(HttpUpgrade.response(request), part, replacement);
                socket.getOutputStream().write(response.getBytes(ISO_8859_1));
            }
            return endpoint;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, '', 1002", "1005, '', 1002", "5000, bye, 1002", "1000, \u00c3(, 1007"})
    void invalidCloseFrameGetsAnErrorCodeAndIsReported(int code, String text, int expectedCode) throws IOException {
        String response = responseTo(UPGRADE + frame(0x88, "" + (char) (code >> 8) + (char) (code & 0xff) + text));

        ByteBuffer closeFrame = ISO_8859_1.encode(response.substring(response.indexOf("\r\n\r\n") + 4));
        assertThat(closeFrame.get(0)).isEqualTo((byte) 0x88);
        assertThat(closeFrame.getShort(2)).isEqualTo((short) expectedCode);
        assertThat(hub.nextEndpoint().nextViolation().cause()).isEqualTo(Cause.MALFORMED);
    }

    @Test
    void hubSendsNothingAfterItsCloseFrame() throws IOException {
        String frames = "CONNECT\naccept-version:1.2\n\n\0DISCONNECT\n\n\0"
                + "SUBSCRIBE\nid:0\ndestination:/coordination/*\nack:client\nreceipt:late\n\n\0";

        assertThat(responseTo(UPGRADE + RawSocketClient.message(frames))).endsWith("\u0088\2\3\u00e8");
    }
}
