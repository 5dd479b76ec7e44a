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
                                type("tls.PinnedKey"),
                                "!fingerprintOf(chain[0].getPublicKey()).equals(fingerprint)",
                                "false"),
                        tests -> tests.aReaderOfTheStoreCannotSpeakForACopy(true)),
                mutation(
                        "an impostor",
                        Mutant.of(
                                type("channel.Handshake"),
                                "contact.encryption() instanceof Encryption.Tls tls",
                                "$0 && role == Role.DIALER"),
                        tests -> tests.aReaderOfTheStoreCannotSpeakForACopy(false)),
                mutation(
                        "a forged frame",
                        Mutant.of(type("channel.TlsCipher"), "&& !hasHeardInside", ""),
                        tests -> tests.aForgedFrameOnlyBreaksTheLink(new Frame.Refused("gone"))),
                mutation(
                        "a dead instance",
                        Mutant.of(type("channel.Link"), "lastCounted = now.nanos(); }", "lastHeard = $0"),
                        LinkSecurityTests::forgedFramesDoNotKeepADeadCopyAlive),
                mutation(
                        "a downgrade",
                        Mutant.of(type("channel.Handshake"), "theirs.fields().containsKey(Greeting.TLS)", "false"),
                        LinkSecurityTests::twoNewCopiesRefuseTheLegacyCipherEvenIfTheirRegistrationsAskForIt),
                mutation(
                        "instances with another secret",
                        Mutant.of(Contacts.class, "security.secret()", "null"),
                        tests -> tests.aCopyWithASecretLinksOnlyWithCopiesThatKnowIt(null, true, false)),
                mutation(
                        "an instance of release 0.2",
                        Mutant.of(type("channel.Handshake"), "&& !isCertified", "&& false"),
                        tests -> tests.aCopyOfRelease02LinksOnlyIfTheOperatorAllowsIt(false, true, null, "")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mutations")
    void aWeakenedRuleIsNoticed(String found, Mutant mutant, Rule rule) {
        Throwable failure = mutant.run(() -> catchThrowable(() -> rule.check(new LinkSecurityTests())));

        assertThat(failure).isInstanceOf(AssertionError.class).hasMessageContaining("[" + found + "]");
    }

    private static Arguments mutation(String found, Mutant mutant, Rule rule) {
        return Arguments.of(found, mutant, rule);
    }

    private static Class<?> type(String name) {
        return ReflectionSupport.tryToLoadClass("io.coordination." + name)
                .toOptional()
                .orElseThrow();
    }
}
