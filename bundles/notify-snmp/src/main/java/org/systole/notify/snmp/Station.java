package org.systole.notify.snmp;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.AuthHMAC384SHA512;
import org.snmp4j.security.AuthMD5;
import org.snmp4j.security.AuthSHA;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.PrivAES256;
import org.snmp4j.security.PrivDES;
import org.snmp4j.smi.OID;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier.Request;
import org.systole.api.notify.ParameterException;
import org.systole.api.process.SecretFile;
import org.systole.support.Booleans;

/**
 * Who is told, and how to show who tells. Its text form holds no secret.
 *
 * @param user of version 3; empty for a community
 * @param confirmed whether it has to say that the message came
 */
record Station(String host, int port, boolean confirmed, String community, Optional<User> user) {
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9._-]+)(?::([0-9]{1,5}))?");
    private static final int PORT = 162;
    private static final int LAST_PORT = 65535;
    private static final int SHORTEST_SECRET = 8;
    private static final Map<String, Boolean> IS_VERSION_3 = Map.of("2c", false, "3", true);

    static final List<Parameter> PARAMETERS = List.of(
            Parameter.optional("snmp_version", "2c", "version of the protocol: 2c or 3"),
            new Parameter("community", false, true, "", "community for SNMP 2c; by default public"),
            Parameter.optional("community_file", "", "a file of mode 0600 that holds the community"),
            Parameter.optional("confirmed", "yes", "no: send unacknowledged traps instead of informs; SNMP 2c only"),
            Parameter.optional("user", "", "user for SNMP 3, which requires one"),
            Parameter.optional("auth_protocol", "sha", "authentication for SNMP 3: md5, sha, sha256 or sha512"),
            new Parameter("auth_password", false, true, "", "authentication passphrase, which SNMP 3 requires"),
            Parameter.optional(
                    "auth_password_file", "", "a file of mode 0600 that holds the authentication passphrase"),
            Parameter.optional("priv_protocol", "aes", "encryption for SNMP 3: des, aes or aes256"),
            new Parameter(
                    "priv_password",
                    false,
                    true,
                    "",
                    "encryption passphrase; without it, messages are authenticated but not encrypted"),
            Parameter.optional("priv_password_file", "", "a file of mode 0600 that holds the encryption passphrase"));

    /**
     * Of version 3.
     *
     * @param priv the empty text for messages that are signed only
     */
    record User(String name, OID authProtocol, String auth, OID privProtocol, String priv) {
        // Not in Station: every node reads its parameters at start-up, which would load all these protocols.
        private static final Map<String, OID> AUTH = Map.of(
                "md5", AuthMD5.ID, "sha", AuthSHA.ID, "sha256", AuthHMAC192SHA256.ID, "sha512", AuthHMAC384SHA512.ID);
        private static final Map<String, OID> PRIV =
                Map.of("des", PrivDES.ID, "aes", PrivAES128.ID, "aes256", PrivAES256.ID);

        boolean sealed() {
            return !priv.isEmpty();
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<String> choices(String parameter) {
        return switch (parameter) {
            case "snmp_version" -> IS_VERSION_3.keySet().stream().sorted().toList();
            case "confirmed" -> List.of("yes", "no");
            case "auth_protocol" -> User.AUTH.keySet().stream().sorted().toList();
            case "priv_protocol" -> User.PRIV.keySet().stream().sorted().toList();
            default -> List.of();
        };
    }

    /** @throws ParameterException naming the parameter that is wrong */
    static Station of(Request request) {
        Matcher address = ADDRESS.matcher(request.recipient().strip());
        int port = address.matches() && address.group(2) != null ? Integer.parseInt(address.group(2)) : PORT;
        if (!address.matches() || port < 1 || port > LAST_PORT) {
            throw new ParameterException(
                    ParameterException.RECIPIENT,
                    "recipient '" + request.recipient().replaceAll("\\p{Cntrl}", " ")
                            + "' is not a valid address, such as nms.example.org or 192.0.2.7:162");
        }
        String community = secret(request, "community");
        String informs = request.parameter("confirmed").strip();
        if (Booleans.isInvalid(informs)) {
            throw new ParameterException("confirmed", "parameter confirmed=" + informs + " is invalid; use yes or no");
        }
        boolean confirmed = Booleans.parse(informs, true);
        boolean three = word(request, "snmp_version", "2c", IS_VERSION_3);
        if (three && !confirmed) {
            throw new ParameterException(
                    "confirmed",
                    "parameter confirmed=no requires snmp_version=2c: with SNMP 3, the receiver would have to"
                            + " know the engine ID of every node");
        }
        return new Station(
                address.group(1),
                port,
                confirmed,
                community.isEmpty() ? "public" : community,
                three ? Optional.of(user(request)) : Optional.empty());
    }

    private static User user(Request request) {
        String name = request.parameter("user").strip();
        if (name.isEmpty()) {
            throw new ParameterException("user", "parameter user is not set; snmp_version=3 needs one");
        }
        String priv = secret(request, "priv_password");
        return new User(
                name,
                word(request, "auth_protocol", "sha", User.AUTH),
                longEnough("auth_password", secret(request, "auth_password")),
                word(request, "priv_protocol", "aes", User.PRIV),
                priv.isEmpty() ? "" : longEnough("priv_password", priv));
    }

    private static <T> T word(Request request, String name, String otherwise, Map<String, T> known) {
        String given = request.parameter(name).strip();
        T value = known.get(
                given.isEmpty() ? otherwise : given.toLowerCase(Locale.ROOT).replace("-", ""));
        if (value == null) {
            throw new ParameterException(
                    name,
                    "parameter " + name + "=" + given + " is invalid; use one of "
                            + known.keySet().stream().sorted().toList());
        }
        return value;
    }

    private static String secret(Request request, String name) {
        String value = request.parameter(name);
        String file = request.parameter(name + "_file").strip();
        if (!value.isEmpty() || file.isEmpty()) {
            return value;
        }
        try {
            return SecretFile.read(file);
        } catch (IOException e) {
            throw new ParameterException(name + "_file", "parameter " + name + "_file: " + e.getMessage(), e);
        }
    }

    private static String longEnough(String name, String secret) {
        if (secret.length() < SHORTEST_SECRET) {
            throw new ParameterException(
                    name,
                    "parameter " + name + " is "
                            + (secret.isEmpty() ? "not set" : "shorter than " + SHORTEST_SECRET + " characters")
                            + "; SNMP 3 requires a length of at least " + SHORTEST_SECRET);
        }
        return secret;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
