package org.systole.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SecretNamesTest {
    @Test
    void aDeclaredNameDoesNotChangeWhatEveryNodeComputes() {
        SecretNames.declare(List.of("site_key"));

        assertThat(SecretNames.isSecret("site_key")).isTrue();
        assertThat(SecretNames.isSecret("site_key2")).isFalse();
        assertThat(List.of("site_key", "passwd_script")).noneMatch(SecretNames::holdsSecret);
        assertThat(SecretNames.holdsSecret("passwd")).isTrue();
    }

    @Test
    void aSettingAboutASecretNeedsADeclarationToBeOne() {
        assertThat(List.of("tokenfile", "token_ttl", "no-password")).noneMatch(SecretNames::isSecretByName);
        SecretNames.declare(List.of("tokenfile"));
        assertThat(SecretNames.isSecret("tokenfile")).isTrue();
    }

    @Test
    void matchesSecretsInAnyCaseAndPosition() {
        assertThat(List.of("pass", "PASSWORD", "snmp_priv_passwd", "community", "api-token", "authkey"))
                .allMatch(SecretNames::matches);
    }

    @Test
    void passCountsOnlyAtTheEndOfAName() {
        assertThat(List.of("bypass", "passive", "ip", "")).noneMatch(SecretNames::matches);
    }
}
