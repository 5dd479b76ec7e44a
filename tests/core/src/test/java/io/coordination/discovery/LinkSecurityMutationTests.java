package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coordination.Mutant;
import io.coordination.channel.Frame;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** Weakens each rule of the threat model, and verifies that a test detects it. */
@Tag("mutations")
class LinkSecurityMutationTests {

    private interface Rule {
        void check(LinkSecurityTests tests) throws GeneralSecurityException;
    }

    static Stream<Arguments> mutations() {
        return Stream.of(
                mutation(
                        "an impostor",
                        Mutant.of(
                                loadClass("tls.PinnedKeyTrustManager"),
                                "!fingerprintOf(chain[0].getPublicKey()).equals(fingerprint)",
                                "false"),
                        LinkSecurityTests::storeReaderCannotImpersonateInstance),
                mutation(
                        "a forged frame",
                        Mutant.of(loadClass("channel.TlsCipher"), "when !hasDecryptedData", ""),
                        tests -> tests.forgedFrameOnlyBreaksTheLink(new Frame.Refused("gone"))),
                mutation(
                        "a dead instance",
                        Mutant.of(loadClass("channel.Link"), "lastCountedAt = now.nanos(); }", "lastReceivedAt = $0"),
                        LinkSecurityTests::forgedFramesDoNotKeepDeadInstanceAlive),
                mutation(
                        "instances with another secret",
                        Mutant.of(Contacts.class, "security.secret()", "null"),
                        tests -> tests.instanceWithSecretLinksOnlyToInstancesWithSameSecret(null, true, false)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void mutationIsDetected(String expectedViolation, Mutant mutant, Rule rule) {
        Throwable failure = mutant.run(() -> catchThrowable(() -> rule.check(new LinkSecurityTests())));

        assertThat(failure).isInstanceOf(AssertionError.class).hasMessageContaining("[" + expectedViolation + "]");
    }

    private static Arguments mutation(String expectedViolation, Mutant mutant, Rule rule) {
        return Arguments.of(expectedViolation, mutant, rule);
    }

    private static Class<?> loadClass(String name) {
        return ReflectionSupport.tryToLoadClass("io.coordination." + name)
                .toOptional()
                .orElseThrow();
    }
}
