package io.coordination.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/**
 * Wraps a public key in an X.509 certificate (RFC 5280), because TLS requires one and the JDK has no API to create one.
 * The remote end checks only the key, so the name and validity period are constants.
 */
final class SelfSignedCertificate {
    // DER tags
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTF8_STRING = 0x0c;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;

    private static final byte[] COMMON_NAME = HexFormat.of().parseHex("550403");
    private static final byte[] ECDSA_WITH_SHA_256 = HexFormat.of().parseHex("2a8648ce3d040302");

    private SelfSignedCertificate() {}

    static X509Certificate of(KeyPair keyPair) throws GeneralSecurityException {
        byte[] algorithm = encodeDer(SEQUENCE, encodeDer(OBJECT_IDENTIFIER, ECDSA_WITH_SHA_256));
        byte[] commonName = encodeDer(
                SEQUENCE,
                encodeDer(OBJECT_IDENTIFIER, COMMON_NAME),
                encodeDer(UTF8_STRING, asciiBytes("coordination")));
        byte[] name = encodeDer(SEQUENCE, encodeDer(SET, commonName));
        byte[] validity = encodeDer(
                SEQUENCE,
                encodeDer(UTC_TIME, asciiBytes("700101000000Z")),
                encodeDer(GENERALIZED_TIME, asciiBytes("99991231235959Z")));
        byte[] serialNumber = encodeDer(INTEGER, new byte[] {1});
        byte[] publicKey = keyPair.getPublic().getEncoded();
        byte[] content = encodeDer(SEQUENCE, serialNumber, algorithm, name, validity, name, publicKey);

        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keyPair.getPrivate());
        signature.update(content);
        byte[] unusedBits = {0};
        byte[] certificate =
                encodeDer(SEQUENCE, content, algorithm, encodeDer(BIT_STRING, unusedBits, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(certificate));
    }

    private static byte[] asciiBytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Encodes a tag, length and content. The content must be shorter than 64 KiB. */
    private static byte[] encodeDer(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> Byte.SIZE);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }
}
