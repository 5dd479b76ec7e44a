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
final class FipsGroups implements AlgorithmConstraints {
    private static final Set<String> EXCLUDED = Set.of("x25519", "x448");

    @Override
    public boolean permits(Set<CryptoPrimitive> uses, String algorithm, @Nullable AlgorithmParameters parameters) {
        return !EXCLUDED.contains(algorithm);
    }

    @Override
    public boolean permits(
            Set<CryptoPrimitive> uses, String algorithm, Key key, @Nullable AlgorithmParameters parameters) {
        return permits(uses, algorithm, parameters);
    }

    @Override
    public boolean permits(Set<CryptoPrimitive> uses, Key key) {
        return true;
    }
}
