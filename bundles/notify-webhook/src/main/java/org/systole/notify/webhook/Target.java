package org.systole.notify.webhook;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.notify.Notifier.Request;
import org.systole.api.notify.ParameterException;
import org.systole.api.process.SecretFile;
import org.systole.support.SecretRule;

/**
 * Where a message goes, and how to show who sends it. Its text form holds no secret: of the URL, in which chat programs
 * have theirs, it names only the host.
 *
 * @param authorization the header's value; empty for none
 */
record Target(URI url, String authorization, Format format, String chat, String caFile) {
    static final List<Parameter> PARAMETERS = List.of(
            Parameter.optional("format", "json", "payload format: " + Format.words()),
            new Parameter(
                    "secret_url",
                    false,
                    true,
                    "",
                    "the URL, if it contains a secret, as those of chat services do; the recipient is then only"
                            + " a name"),
            Parameter.optional("secret_url_file", "", "a file of mode 0600 that holds that URL"),
            Parameter.optional("user", "", "user to log in as"),
            new Parameter("password", false, true, "", "password of the user"),
            Parameter.optional("password_file", "", "a file of mode 0600 that holds the password"),
            new Parameter("token", false, true, "", "bearer token to log in with, instead of a user"),
            Parameter.optional("token_file", "", "a file of mode 0600 that holds the token"),
            Parameter.optional("chat", "", "for telegram: the chat_id of the chat"),
            Parameter.optional(
                    "ca_file",
                    "",
                    "PEM file of CA certificates to verify the server with; by default the Java trust store"));

    /** @throws ParameterException naming what is wrong */
    static Target of(Request request) {
        Format format = Format.of(value(request, "format", "json"));
        String hidden = secret(request, "secret_url");
        URI url = url(hidden.isEmpty() ? request.recipient().strip() : hidden, hidden.isEmpty());
        String user = request.parameter("user");
        String token = secret(request, "token");
        String authorization = !token.isEmpty() ? "Bearer " + token : user.isEmpty() ? "" : basic(user, request);
        Target target = new Target(url, authorization, format, request.parameter("chat"), request.parameter("ca_file"));
        if (!authorization.isEmpty() && url.getScheme().equalsIgnoreCase("http") && !target.isLocal()) {
            throw new ParameterException(
                    hidden.isEmpty() ? ParameterException.RECIPIENT : "secret_url",
                    "the credentials would be sent to " + target + " unencrypted; use https");
        }
        if (authorization.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new ParameterException("token", "the token contains characters that are invalid in an HTTP header");
        }
        if (format == Format.TELEGRAM && target.chat.isEmpty()) {
            throw new ParameterException("chat", "parameter chat is not set; telegram needs the chat_id of the chat");
        }
        return target;
    }

    private static String basic(String user, Request request) {
        String both = user + ":" + secret(request, "password");
        return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    }

    private static URI url(String text, boolean shown) {
        String what = shown
                ? "recipient '" + SecretRule.shown(SecretRule.RECIPIENT, text).replaceAll("\\p{Cntrl}", "") + "'"
                : "secret_url";
        String parameter = shown ? ParameterException.RECIPIENT : "secret_url";
        String invalid = what + " is not a valid URL, such as https://chat.example.org/hooks/ha";
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw new ParameterException(parameter, invalid);
        }
        String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
        if (url.getHost() == null || !List.of("http", "https").contains(scheme)) {
            throw new ParameterException(parameter, invalid);
        }
        if (url.getUserInfo() != null) {
            throw new ParameterException(
                    parameter,
                    "the URL of " + url.getHost() + " contains credentials, which every user could read; use the"
                            + " parameters user and password, or password_file");
        }
        return url;
    }

    private static String secret(Request request, String name) {
        String value = request.parameter(name).strip();
        String file = request.parameter(name + "_file").strip();
        if (!value.isEmpty() || file.isEmpty()) {
            return value;
        }
        try {
            return SecretFile.read(file).strip();
        } catch (IOException e) {
            throw new ParameterException(name + "_file", "parameter " + name + "_file: " + e.getMessage(), e);
        }
    }

    private static String value(Request request, String name, String otherwise) {
        String value = request.parameter(name).strip();
        return value.isEmpty() ? otherwise : value;
    }

    private boolean isLocal() {
        String host = url.getHost();
        return host.equalsIgnoreCase("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    @Override
    public String toString() {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
