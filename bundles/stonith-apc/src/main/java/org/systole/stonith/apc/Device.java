package org.systole.stonith.apc;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.strip.Given;
import org.systole.strip.terminal.Login;

/**
 * One device as its parameters describe it, checked. The names are those of {@code fence_apc_snmp}, old ones included.
 *
 * @param unit the only one of several chained units that plugs are on; empty where plugs say it themselves
 * @param snmp empty where SNMP is not to be used
 * @param ssh empty where SSH is not to be used, or nobody is known who could log in
 * @param powerTimeout how long an outlet may take to change
 * @param powerWait how long to leave the strip alone after an order, before it is read
 */
record Device(
        String address,
        Optional<String> unit,
        Transport transport,
        Optional<Snmp> snmp,
        Optional<Ssh> ssh,
        Duration powerTimeout,
        Duration powerWait) {
    /** Which way the strip is reached. */
    enum Transport {
        SNMP,
        SSH,
        AUTO
    }

    /** The way by SNMP. */
    record Snmp(int port, SnmpCredentials credentials, Duration loginTimeout) {}

    /** The way by SSH. */
    record Ssh(Login login, Duration loginTimeout) {}

    /** What the programs {@code fence_apc} and {@code fence_apc_snmp} are told about themselves. */
    private static final List<String> OF_PROGRAMS = List.of(
            "ssh",
            "secure",
            "ssh_options",
            "ssh_path",
            "telnet_path",
            "cmd_prompt",
            "command_prompt",
            "inet4_only",
            "inet6_only",
            "snmpget_path",
            "snmpset_path",
            "snmpwalk_path");

    private static final List<Parameter> OURS = List.of(
            text("ip", "", "address of the device, which is preferable to its host name (alias: ipaddr); required"),
            text("ipaddr", "", "older name of ip"),
            text("ipport", "161", "UDP port for SNMP (aliases: udpport, snmp_port)"),
            text("udpport", "", "alias of ipport"),
            text("snmp_port", "", "alias of ipport"),
            text("snmp_version", "1", "1, 2c or 3"),
            secret("community", "community with write access, for SNMP 1 and 2c; by default private"),
            text("community_file", "", "a file of mode 0600 that holds the community"),
            text(
                    "transport",
                    "",
                    "snmp, ssh, or auto: SNMP first, then SSH if SNMP times out or is refused and an SSH user"
                            + " is known; an SNMP 3 user is not tried over SSH unless that is requested; by default auto"),
            text("username", "", "user for SNMP 3; with SNMP 1 and 2c, the user for SSH (alias: login)"),
            text("login", "", "older name of username"),
            secret("password", "password of that user; with SNMP 3, 8 characters or more (alias: passwd)"),
            secret("passwd", "older name of password"),
            text("password_file", "", "a file of mode 0600 that holds that password"),
            text(
                    "password_script",
                    "",
                    "a program, with its arguments, that prints that password within 10 s; it runs without a"
                            + " shell (alias: passwd_script)"),
            text("passwd_script", "", "older name of password_script"),
            text("identity_file", "", "a private key without a passphrase; SSH tries it before the password"),
            text("ssh_username", "", "user for SSH; by default username and its password, with SNMP 1 and 2c"),
            secret("ssh_password", "password of ssh_username"),
            text("ssh_password_file", "", "a file of mode 0600 that holds the password of the SSH user"),
            text("ssh_port", "", "TCP port for SSH; by default 22"),
            text(
                    "ssh_host_key",
                    "",
                    "one of the device's host keys, as ssh-keyscan prints it, or its fingerprint (SHA256:...);"
                            + " by default the key seen first"),
            text("ssh_old_algorithms", "false", "true: allow SHA-1, CBC and ssh-rsa, which old cards need"),
            text(
                    "ssh_login_timeout",
                    "",
                    "seconds to wait for an SSH login; with transport=ssh, login_timeout is accepted too; by"
                            + " default 15"),
            text("snmp_auth_prot", "", "MD5, SHA, SHA224, SHA256, SHA384 or SHA512; by default MD5"),
            text("snmp_priv_prot", "", "DES, AES, AES192 or AES256; by default DES"),
            secret("snmp_priv_passwd", "privacy password for SNMP 3, 8 characters or more"),
            text("snmp_priv_passwd_file", "", "a file of mode 0600 that holds the privacy password"),
            text("snmp_priv_passwd_script", "", "a program that prints the privacy password, like password_script"),
            text(
                    "snmp_sec_level",
                    "",
                    "noAuthNoPriv, authNoPriv or authPriv; by default derived from the passwords that are set"),
            text(
                    "plug",
                    "",
                    "outlets to use if the configuration maps none to the node: 3, or 1:3, or a name; separated by"
                            + " commas (alias: port)"),
            text("port", "", "older name of plug"),
            text(
                    "switch",
                    "",
                    "number of the chained unit that has the outlets; alternatively, write plugs as unit:outlet"),
            text(
                    "login_timeout",
                    "",
                    "seconds to wait for an SNMP response; a slow device gets more time; by default 5"),
            text("delay", "", "seconds to wait before each power-off, in addition to the timeout; by default 0"),
            text("power_timeout", "20", "seconds from a command until the outlet must have changed state"),
            text("power_wait", "0", "seconds to wait after a command before reading the outlet state"));

    static final List<Parameter> PARAMETERS = Stream.concat(
                    OURS.stream(),
                    OF_PROGRAMS.stream()
                            .map(name -> text(
                                    name,
                                    "",
                                    "accepted for compatibility with fence_apc and fence_apc_snmp; has no"
                                            + " effect")))
            .toList();

    /**
     * Reads and checks.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, never the value of a secret one
     */
    static Device of(Map<String, String> parameters) {
        Given given = new Given(parameters);
        String address = given.first("ip", "ipaddr");
        if (address.isEmpty()) {
            throw new IllegalArgumentException("parameter ip is not set; specify the address of the device");
        }
        Transport transport = transport(given.first("transport"));
        return new Device(
                address,
                unit(given.first("switch")),
                transport,
                transport == Transport.SSH ? Optional.empty() : Optional.of(snmp(given)),
                transport == Transport.SNMP ? Optional.empty() : ssh(address, transport, given),
                given.seconds("power_timeout", 20),
                given.seconds("power_wait", 0));
    }

    private static Optional<String> unit(String word) {
        if (!word.matches("([1-9]\\d?)?")) {
            throw new IllegalArgumentException("parameter switch=" + word
                    + " is not a valid unit number; use 1 to 99, or write plugs as unit:outlet");
        }
        return Optional.of(word).filter(number -> !number.isEmpty());
    }

    private static Transport transport(String word) {
        return switch (word) {
            case "", "auto" -> Transport.AUTO;
            case "snmp" -> Transport.SNMP;
            case "ssh" -> Transport.SSH;
            default ->
                throw new IllegalArgumentException(
                        "parameter transport=" + word + " is invalid; use snmp, ssh or auto");
        };
    }

    private static Snmp snmp(Given given) {
        return new Snmp(
                given.port(161, "udpport", "snmp_port", "ipport"),
                SnmpCredentials.of(given),
                given.seconds("login_timeout", 5));
    }

    /**
     * Empty where no user of SSH is known: the passphrase of SNMP 3 is tried as a password of SSH only where the device
     * is expressly set up for both.
     */
    private static Optional<Ssh> ssh(String address, Transport transport, Given given) {
        boolean own = !given.first("ssh_username").isEmpty();
        boolean shared = transport == Transport.SSH
                || !given.first("snmp_version").equals("3")
                || !given.first("transport", "ssh_port", "ssh_host_key").isEmpty();
        if (transport == Transport.AUTO
                && !own
                && (!shared || given.first("username", "login").isEmpty())) {
            return Optional.empty();
        }
        Map<String, String> parameters = new TreeMap<>(given.parameters());
        if (own) {
            parameters
                    .keySet()
                    .removeAll(List.of(
                            "username",
                            "login",
                            "password",
                            "passwd",
                            "password_file",
                            "password_script",
                            "passwd_script"));
            parameters.put("username", given.first("ssh_username"));
            parameters.put("password", given.secret("ssh_password_file", "ssh_password"));
        }
        boolean named = given.first("ssh_login_timeout").isEmpty() && transport == Transport.SSH;
        return Optional.of(new Ssh(
                Login.of(address, new Given(parameters)),
                given.seconds(named ? "login_timeout" : "ssh_login_timeout", 15)));
    }

    private static Parameter text(String name, String value, String description) {
        return Parameter.optional(name, value, description);
    }

    private static Parameter secret(String name, String description) {
        return new Parameter(name, false, true, "", description);
    }
}
