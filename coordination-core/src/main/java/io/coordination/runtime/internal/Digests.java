package io.coordination.runtime.internal;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Computes digests with the algorithms that every Java platform has. */
public final class Digests {

    private Digests() {}

    public static byte[] of(String algorithm, byte[] input) {
        try {
            return MessageDigest.getInstance(algorithm).digest(input);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(
                    algorithm + " is not available. Check the security providers of this JVM.", missing);
        }
    }
}
