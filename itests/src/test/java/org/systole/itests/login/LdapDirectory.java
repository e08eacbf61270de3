package org.systole.itests.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.systole.itests.fixture.TestCluster;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** OpenLDAP on node1, and Debian's PAM and name service configuration for it in each node's own {@code /etc}. */
final class LdapDirectory {
    /** Of every account that has one. */
    static final String PASSWORD = "c\u00f6rrect: horse";

    private static final String SERVER = "node1";
    private static final String SLAPD = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/nis.schema
            modulepath /usr/lib/ldap
            moduleload back_mdb
            moduleload ppolicy
            pidfile /run/slapd.pid
            allow bind_anon_dn
            database mdb
            suffix o=test
            rootdn cn=manager,o=test
            rootpw manager
            directory /var/tmp/ldap
            overlay ppolicy
            ppolicy_default cn=policy,o=test
            """;

    /** As {@code pam-auth-update} writes them when {@code libpam-ldapd} is installed. */
    private static final String AUTH = """
            auth [success=2 default=ignore] pam_unix.so nullok
            auth [success=1 default=ignore] %s minimum_uid=1000 use_first_pass
            auth requisite pam_deny.so
            auth required pam_permit.so
            """;

    private static final String ACCOUNT = """
            account [success=1 new_authtok_reqd=done default=ignore] pam_unix.so
            account requisite pam_deny.so
            account required pam_permit.so
            account [success=ok new_authtok_reqd=done ignore=ignore user_unknown=ignore authinfo_unavail=ignore \
            default=bad] %s minimum_uid=1000
            """;

    private final TestCluster cluster;
    private final StringBuilder entries = new StringBuilder("""
            dn: o=test
            objectClass: organization

            dn: cn=policy,o=test
            objectClass: device
            objectClass: pwdPolicy
            pwdAttribute: userPassword
            pwdLockout: TRUE

            """);
    private int nextId = 20_000;

    LdapDirectory(TestCluster cluster) {
        this.cluster = cluster;
    }

    LdapDirectory user(String name, String... attributes) {
        return userWithoutPassword(name, "userPassword: " + PASSWORD, String.join("\n", attributes));
    }

    LdapDirectory userWithoutPassword(String name, String... attributes) {
        String entry = """
                dn: uid=%1$s,o=test
                objectClass: account
                objectClass: posixAccount
                objectClass: shadowAccount
                cn: %1$s
                uidNumber: %2$d
                gidNumber: %2$d
                homeDirectory: /nonexistent
                """.formatted(name, nextId++);
        entries.append((entry + String.join("\n", attributes)).strip()).append("\n\n");
        return this;
    }

    LdapDirectory group(String name, String... members) {
        entries.append("dn: cn=%s,o=test\nobjectClass: posixGroup\ngidNumber: %d\n".formatted(name, nextId++))
                .append(Stream.of(members).map(m -> "memberUid: " + m + "\n").collect(Collectors.joining()))
                .append('\n');
        return this;
    }

    void start() throws IOException {
        write(SERVER, "/etc/slapd.conf", SLAPD);
        write(SERVER, "/etc/entries.ldif", entries.toString());
        cluster.require(
                SERVER,
                "mkdir /var/tmp/ldap; slapadd -f /etc/slapd.conf -l /etc/entries.ldif;"
                        + " (ulimit -n 1024; slapd -f /etc/slapd.conf -h ldap:///)");
    }

    void connect(String node, String knownUser) throws IOException {
        Path module = clientModule();
        write(node, "/etc/pam.d/common-auth", AUTH.formatted(module));
        write(node, "/etc/pam.d/common-account", ACCOUNT.formatted(module));
        write(node, "/etc/ld.so.conf.d/ldap.conf", module.getParent().getParent() + "\n");
        write(
                node,
                "/etc/nslcd.conf",
                "uri ldap://%s/\nbase o=test\nignorecase yes\nbind_timelimit 300\ntimelimit 300\n"
                        .formatted(cluster.bed().addresses().node(1)));
        cluster.require(
                node,
                "ldconfig -X; mkdir -p /run/nslcd; chmod 600 /etc/nslcd.conf; (ulimit -n 1024; nslcd);"
                        + " sed -i -E 's/^(passwd|group|shadow):.*/\\1: files ldap/' /etc/nsswitch.conf");
        Awaitility.await()
                .atMost(TestCluster.LIMIT)
                .until(() -> cluster.run(node, "id " + knownUser).exit() == 0);
    }

    /** The packages are only unpacked, because installing them would change the logins of this machine. */
    private static Path clientModule() throws IOException {
        Path directory = Workspace.find().root().resolve("itests/target/ldap-client");
        if (!Files.exists(directory.resolve("complete"))) {
            Files.createDirectories(directory);
            String script = "cd \"$0\"; apt-get download libpam-ldapd libnss-ldapd;"
                    + " for deb in *.deb; do dpkg -x $deb .; done; touch complete";
            Programs.Ended ended =
                    Programs.run(Duration.ofMinutes(2), List.of("sh", "-ec", script, directory.toString()), "");
            if (ended.exit() != 0) {
                throw new IOException("cannot fetch the LDAP modules: " + ended.text());
            }
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("pam_ldap.so"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** The operation is {@code add} or {@code delete}. */
    void changeMember(String operation, String group, String user) {
        cluster.require(
                SERVER,
                "printf 'dn: cn=%s,o=test\\nchangetype: modify\\n%s: memberUid\\nmemberUid: %s\\n'"
                                .formatted(group, operation, user)
                        + " | ldapmodify -x -H ldap://127.0.0.1 -D cn=manager,o=test -w manager");
    }

    void signal(String name) {
        cluster.require(SERVER, "kill -" + name + " $(cat /run/slapd.pid)");
    }

    private void write(String node, String file, String text) throws IOException {
        Files.writeString(cluster.bed().inside(node, file), text);
    }
}
