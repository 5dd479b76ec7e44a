package io.coordination.tls;

import java.security.AlgorithmConstraints;
import java.security.AlgorithmParameters;
import java.security.CryptoPrimitive;
import java.security.Key;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Excludes the key exchange groups that FIPS does not allow. Java 17 offers no other way to select groups for a single
 * engine.
 */
final class FipsGroupConstraints implements AlgorithmConstraints {
    private static final Set<String> EXCLUDED_GROUPS = Set.of("x25519", "x448");

    @Override
    public boolean permits(
            Set<CryptoPrimitive> primitives, String algorithm, @Nullable AlgorithmParameters parameters) {
        return !EXCLUDED_GROUPS.contains(algorithm);
    }

    @Override
    public boolean permits(
            Set<CryptoPrimitive> primitives, String algorithm, Key key, @Nullable AlgorithmParameters parameters) {
        return permits(primitives, algorithm, parameters);
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> primitives, Key key) {
        return true;
    }
}
