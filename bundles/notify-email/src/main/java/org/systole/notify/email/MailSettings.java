package org.systole.notify.email;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.ParameterException;
import org.systole.api.process.SecretFile;

/** How to reach the SMTP server and what to write on the letters, as the parameters say, checked. Prints no secret. */
record MailSettings(
        String host, int port, Tls tls, String caFile, String user, String password, String from, String prefix) {
    static final List<Parameter> PARAMETERS = List.of(
            text("smtp_host", "localhost", "SMTP server to send the message to"),
            text("smtp_port", "", "SMTP port; by default 25, or 587 with starttls, or 465 with ssl"),
            text(
                    "smtp_tls",
                    "no",
                    "no, starttls (nothing is sent unless the upgrade to TLS succeeds) or ssl (TLS from the start)"),
            text(
                    "smtp_ca_file",
                    "",
                    "PEM file of CA certificates to verify the server with; by default the Java trust store"),
            text("user", "", "user to log in as; by default no authentication"),
            new Parameter(
                    "password",
                    false,
                    true,
                    "",
                    "password of the user; needs starttls or ssl unless the server is local"),
            text("password_file", "", "a file of mode 0600 that holds the password"),
            text("from", "", "sender address; by default systole@ and the name of the delivering node"),
            text("subject_prefix", "[systole]", "prefix of every subject"));

    /** How the connection is sealed. */
    enum Tls {
        NO(25),
        STARTTLS(587),
        SSL(465);

        private final int port;

        Tls(int port) {
            this.port = port;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Reads and checks.
     *
     * @throws ParameterException naming the parameter that is wrong
     */
    static MailSettings of(Map<String, String> parameters) {
        String host = value(parameters, "smtp_host", "localhost");
        Tls tls = tls(value(parameters, "smtp_tls", "no"));
        String user = value(parameters, "user", "");
        if (!user.isEmpty() && tls == Tls.NO && !isLocal(host)) {
            throw new ParameterException(
                    "smtp_tls",
                    "the password of user " + user + " would be sent to " + host
                            + " unencrypted; set smtp_tls to starttls or ssl, or use a server on this node");
        }
        return new MailSettings(
                host,
                port(value(parameters, "smtp_port", "" + tls.port)),
                tls,
                value(parameters, "smtp_ca_file", ""),
                user,
                user.isEmpty() ? "" : password(parameters),
                value(parameters, "from", "systole@" + hostName()),
                value(parameters, "subject_prefix", ""));
    }

    /** This node's name as the kernel knows it; asking a name server could block. */
    static String hostName() {
        try {
            String name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
            return name.matches("[A-Za-z0-9.-]+") ? name : "localhost";
        } catch (IOException e) {
            return "localhost"; // no Linux: the name only labels the sender
        }
    }

    private static boolean isLocal(String host) {
        return host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("::1");
    }

    private static Tls tls(String word) {
        return switch (word) {
            case "no" -> Tls.NO;
            case "starttls" -> Tls.STARTTLS;
            case "ssl" -> Tls.SSL;
            default ->
                throw new ParameterException(
                        "smtp_tls", "parameter smtp_tls=" + word + " is invalid; use no, starttls or ssl");
        };
    }

    private static int port(String port) {
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65535) {
            throw new ParameterException(
                    "smtp_port", "parameter smtp_port=" + port + " is not a valid port; use 1 to 65535");
        }
        return Integer.parseInt(port);
    }

    private static String password(Map<String, String> parameters) {
        String password = parameters.getOrDefault("password", "");
        String file = value(parameters, "password_file", "");
        if (!password.isEmpty() || file.isEmpty()) {
            return password;
        }
        try {
            return SecretFile.read(file);
        } catch (IOException e) {
            throw new ParameterException("password_file", "parameter password_file: " + e.getMessage(), e);
        }
    }

    private static String value(Map<String, String> parameters, String name, String otherwise) {
        String value = parameters.getOrDefault(name, "").strip();
        return value.isEmpty() ? otherwise : value;
    }

    private static Parameter text(String name, String value, String description) {
        return Parameter.optional(name, value, description);
    }

    /** For messages. */
    String where() {
        return host + ":" + port + (tls == Tls.NO ? "" : " with " + tls.word());
    }

    @Override
    public String toString() {
        return "mail from " + from + " via " + where();
    }
}
