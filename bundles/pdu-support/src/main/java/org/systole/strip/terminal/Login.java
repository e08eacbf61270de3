package org.systole.strip.terminal;

import java.util.List;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.strip.Given;
import org.systole.support.Booleans;

/**
 * Where to log in, and as whom. Its text form holds no secret.
 *
 * @param hostKey the fingerprint the device's key must have, {@code SHA256:...}; empty for the one seen first
 * @param oldAlgorithms whether the weak algorithms that cards of the last century offer may be used
 * @param identityFile the path of a private key that is tried before the password; empty for none
 */
public record Login(
        String host,
        int port,
        String user,
        String password,
        String hostKey,
        boolean oldAlgorithms,
        String identityFile) {
    /** The parameters {@link #of} reads, for metadata. */
    public static final List<Parameter> PARAMETERS = List.of(
            Parameter.optional("ssh_port", "22", "TCP port for SSH"),
            Parameter.optional(
                    "username", "", "user for SSH and for the device's own login prompt (alias: login); required"),
            Parameter.optional("login", "", "older name of username"),
            new Parameter(
                    "password",
                    false,
                    true,
                    "",
                    "password of the user, unless a file, a program or a key is given (alias: passwd)"),
            new Parameter("passwd", false, true, "", "older name of password"),
            Parameter.optional("password_file", "", "a file of mode 0600 that holds the password"),
            Parameter.optional(
                    "password_script",
                    "",
                    "a program, with its arguments, that prints the password within 10 s; it runs without a"
                            + " shell"),
            Parameter.optional("passwd_script", "", "older name of password_script"),
            Parameter.optional(
                    "identity_file", "", "a private key without a passphrase; SSH tries it before the password"),
            Parameter.optional(
                    "ssh_host_key",
                    "",
                    "one of the device's host keys, as ssh-keyscan prints it, or its fingerprint (SHA256:...);"
                            + " by default the key seen first"),
            Parameter.optional(
                    "ssh_old_algorithms", "false", "true: allow SHA-1, CBC and ssh-rsa, which old cards need"));

    /** By password alone. */
    public Login(String host, int port, String user, String password, String hostKey, boolean oldAlgorithms) {
        this(host, port, user, password, hostKey, oldAlgorithms, "");
    }

    /**
     * Reads and checks.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong
     */
    public static Login of(String host, Given given) {
        String user = given.first("username", "login");
        if (user.isEmpty()) {
            throw new IllegalArgumentException("parameter username is not set; SSH needs a user");
        }
        String key = HostKey.wanted(given.first("ssh_host_key"));
        String old = given.first("ssh_old_algorithms");
        if (Booleans.isInvalid(old)) {
            throw new IllegalArgumentException("parameter ssh_old_algorithms=" + old + " is neither true nor false");
        }
        return new Login(
                host,
                given.port(22, "ssh_port"),
                user,
                given.secret("password_file", "password", "passwd"),
                key,
                Booleans.isTrue(old),
                given.first("identity_file"));
    }

    @Override
    public String toString() {
        return user + "@" + host + ":" + port;
    }
}
