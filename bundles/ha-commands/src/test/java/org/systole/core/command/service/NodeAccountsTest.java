package org.systole.core.command.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.systole.cib.Element;
import org.systole.core.command.password.PasswordDigest;
import org.systole.core.command.session.FakeCluster;
import org.systole.core.console.Accounts.Account;
import org.systole.core.model.Role;
import org.systole.core.request.Verb;

class NodeAccountsTest {
    private final FakeCluster cluster = FakeCluster.of(FakeCluster.document("/commands/five.xml"));
    private final NodeAccounts accounts = new NodeAccounts(cluster);

    private void keep(Optional<Role> role, Optional<String> password) {
        cluster.submit(
                new Verb.KeepUser(
                        "ola", role, password.map(p -> PasswordDigest.of(p).text()), "test"),
                Duration.ofSeconds(1));
    }

    @Test
    void aChangeCountsAtOnce() {
        assertThat(accounts.logIn("ola", "correct horse")).isEmpty();

        keep(Optional.of(Role.OPERATOR), Optional.of("correct horse"));
        assertThat(accounts.logIn("ola", "correct horse")).contains(new Account("ola", Role.OPERATOR, true));
        assertThat(accounts.logIn("ola", "wrong horse")).isEmpty();
        assertThat(accounts.logIn("eva", "correct horse")).isEmpty();
        Optional<String> seal = accounts.seal("ola", "until tomorrow");

        keep(Optional.of(Role.VIEWER), Optional.empty());
        assertThat(accounts.account("ola")).contains(new Account("ola", Role.VIEWER, true));
        assertThat(accounts.seal("ola", "until tomorrow")).isPresent().isEqualTo(seal);

        keep(Optional.empty(), Optional.of("battery staple"));
        assertThat(accounts.seal("ola", "until tomorrow")).isPresent().isNotEqualTo(seal);

        keep(Optional.empty(), Optional.empty());
        assertThat(accounts.account("ola")).isEmpty();
        assertThat(accounts.seal("ola", "until tomorrow")).isEmpty();
    }

    @Test
    void whereAclsAreInForceTheyDecideWhatIsSeen() {
        keep(Optional.of(Role.VIEWER), Optional.of("correct horse"));
        Element cib = cluster.snapshot().cib();
        Element configuration = cib.childOrEmpty("configuration");
        Element options = configuration
                .childOrEmpty("crm_config")
                .and(Element.of("cluster_property_set", "id", "acl")
                        .and(Element.of("nvpair", "id", "acl-on", "name", "enable-acl", "value", "true")));
        cluster.with(cluster.snapshot().withCib(cib.replacing(configuration.replacing(options))));

        assertThat(accounts.account("ola")).contains(new Account("ola", Role.VIEWER, false));
    }

    @Test
    void aHashOfAnEarlierVersionIsStrengthenedAtTheNextLoginAndSessionsContinue() {
        String old = "pbkdf2-sha256:120000:MDAwMDAwMDAwMDAwMDAwMA==:4TXOM9lxMBWx4Lqe1l68+racJW89b/O2T38ZgOakZYo=";
        cluster.submit(new Verb.KeepUser("ola", Optional.of(Role.VIEWER), Optional.of(old), "test"), Duration.ZERO);
        Optional<String> seal = accounts.seal("ola", "session");

        assertThat(accounts.logIn("ola", "correct horse")).isPresent();

        assertThat(cluster.users().user("ola").orElseThrow().digest()).startsWith("pbkdf2-sha256:600000:");
        assertThat(accounts.seal("ola", "session")).isEqualTo(seal);
        assertThat(accounts.logIn("ola", "correct horse")).isPresent();
    }
}
