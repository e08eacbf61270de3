package org.systole.core.command.password;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class PasswordDigestTest {
    private static final PasswordDigest digest = PasswordDigest.of("größe: <&> 12");

    @Test
    void knowsItsPasswordAgainAndNoOther() {
        PasswordDigest read = PasswordDigest.read(digest.text());

        assertThat(read.matches("größe: <&> 12")).isTrue();
        assertThat(read.matches("größe: <&> 13")).isFalse();
        assertThat(digest.text())
                .doesNotContain("größe", "<&>")
                .isNotEqualTo(PasswordDigest.of("größe: <&> 12").text());
        assertThat(digest).hasToString("a password");
    }

    @Test
    void nobodysPasswordIsNone() {
        assertThat(PasswordDigest.NOBODYS.matches("")).isFalse();
    }

    @Test
    void sealsDependOnThePasswordsDigest() {
        assertThat(digest.seal("x"))
                .isEqualTo(PasswordDigest.read(digest.text()).seal("x"));
        assertThat(digest.seal("x")).isNotEqualTo(digest.seal("y")).isNotEqualTo(PasswordDigest.NOBODYS.seal("x"));
    }

    /** A log that was written by another hand must not keep a node from its work. */
    @Test
    void whatIsNoneKnowsNoPassword() {
        Random random = new Random(7);
        String text = digest.text();
        for (int i = 0; i < 2000; i++) {
            StringBuilder broken = new StringBuilder(text);
            broken.setCharAt(random.nextInt("pbkdf2-sha256:".length()), (char) random.nextInt(200));
            broken.setLength(random.nextInt(broken.length()) + 1);
            assertThat(PasswordDigest.read(broken.toString()).text())
                    .as("%s", broken)
                    .startsWith("pbkdf2-sha256:");
        }
        assertThat(PasswordDigest.read("pbkdf2-sha256:1:=:=")).isSameAs(PasswordDigest.NOBODYS);
    }

    @Test
    void aPasswordCanBeTypedAndIsNotShort() {
        assertThat(PasswordDigest.problem("correct horse")).isEmpty();
        assertThat(PasswordDigest.problem("short"))
                .hasValueSatisfying(p -> assertThat(p).contains("5 characters"));
        assertThat(PasswordDigest.problem("x".repeat(257))).isPresent();
        assertThat(PasswordDigest.problem("two\nlines of it")).isPresent();
    }
}
