package org.systole.support;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the secrets inside a text, for {@link SecretRule}. It takes linear time: what a lookahead has read is either
 * consumed, or bounded by a separator that the next lookahead needs.
 */
final class SecretScanner {
    private static final String STARS = SecretRule.STARS;
    private static final String SEPARATORS = ",;&";

    /** Also as they appear inside XML and JSON. */
    private static final List<String> QUOTES = List.of("\"", "'", "&quot;", "&apos;", "\\\"");

    /** As in {@code PasswordAuthentication=no}, and {@code password=-} for standard input. */
    private static final Set<String> SWITCHES =
            Set.of("yes", "no", "true", "false", "on", "off", "none", "0", "1", "-");

    private static final Set<String> USER_OPTIONS = Set.of("user", "username", "--user", "--username");

    private static final Pattern PORT = Pattern.compile("\\d*+[,;)]?");
    private static final Pattern CURL_USER = Pattern.compile("-[a-zA-Z]*[uU]|--(proxy-)?user");
    private static final Pattern KEY_FILE = Pattern.compile("[\\w./-]+\\.(key|pem|crt)");
    private static final Pattern CHAT_WEBHOOK =
            Pattern.compile("(?i)\\A(hooks\\.|chat\\.googleapis\\.com|api\\.telegram\\.org"
                    + "|[^/]*\\.webhook\\.)|/(web)?hook\\w*+/.{12}|/services/T\\w++/B");

    /** How much of a URL decides whether it is a chat webhook. */
    private static final int WEBHOOK_PREFIX = 160;

    private static final int SHORTEST_BEARER_TOKEN = 8;

    private final String text;
    private final String parameter;

    /** Which names are secret, for the time of one scan. A document repeats a few names many times. */
    private final Map<String, Boolean> secretNames;

    private final List<Span> spans = new ArrayList<>();
    private boolean inDoubleQuotes;
    private boolean inSingleQuotes;
    private boolean isCurl;
    private int wordEnd = -1;
    private int lastAtSign = -1;

    /**
     * The place of a secret.
     *
     * @param label the name that it is assigned to, {@link #LOGIN} or {@link #PATH}
     */
    record Span(String label, int start, int end) {
        static final String LOGIN = "://";
        static final String PATH = "/";

        String in(String text) {
            return text.substring(start, end);
        }
    }

    private SecretScanner(String text, String parameter, Map<String, Boolean> secretNames) {
        this.secretNames = secretNames;
        this.text = text;
        this.parameter = parameter;
    }

    /** The secrets in the value of this name, in order and without overlaps. */
    static List<Span> scan(String name, String value) {
        return scan(name, value, new HashMap<>());
    }

    private static List<Span> scan(String name, String value, Map<String, Boolean> secretNames) {
        if (secretNames.computeIfAbsent(name, SecretNames::isSecret) && SecretRule.isLiteral(value)) {
            return List.of(new Span("", 0, value.length()));
        }
        SecretScanner scanner = new SecretScanner(value, name, secretNames);
        for (int i = 0; i < value.length(); ) {
            i = scanner.step(i);
        }
        return scanner.spans;
    }

    private int step(int i) {
        char c = at(i);
        if (isNameCharacter(c)) {
            return afterName(i, nameEnd(i));
        }
        if (c == '<' && Character.isLetter(at(i + 1))) {
            return tag(i + 1);
        }
        if (c == '\n') {
            inDoubleQuotes = false;
            inSingleQuotes = false;
            isCurl = false;
        } else if (c == '"' || c == '\'') {
            // An apostrophe opens nothing.
            setOpen(c, !isOpen(c) && !Character.isLetterOrDigit(at(i - 1)));
        }
        return c == '\\' && (at(i + 1) == '"' || at(i + 1) == '\'') ? i + 2 : i + 1;
    }

    private int afterName(int start, int end) {
        if (text.startsWith("://", end)) {
            return url(text.substring(start, end).toLowerCase(Locale.ROOT).matches("https?"), end + 3);
        }
        if (isAuthorizationScheme(start)) {
            return bearerToken(start, end);
        }
        int afterLogin = loginWithoutScheme(start, end);
        if (afterLogin > end) {
            return afterLogin;
        }
        boolean quoted = isOpen(at(end)) && at(start - 1) == at(end);
        int separator = skipBlanks(quoted ? end + 1 : end);
        boolean assigned = at(separator) == '=' || (at(separator) == ':' && (quoted || separator == end));
        boolean option = !assigned && at(start) == '-' && at(end) == ' ' && at(separator) != '-';
        if (!assigned && !option) {
            return end;
        }
        int first = start;
        while (first < end && at(first) == '-') {
            first++;
        }
        String name = text.substring(first, end);
        if (!SecretNames.isSecretWhereUndeclared(name)) {
            return end;
        }
        if (option) {
            return value(name, start, separator);
        }
        int value = at(separator) == '=' && separator == end ? end + 1 : skipBlanks(separator + 1);
        if (quoted) {
            setOpen(at(end), false);
        } else if (at(separator) == ':' && !isField(name, start, value)) {
            return end;
        }
        return value(name, start, value);
    }

    /** Records the password that follows a user in the forms of some programs, and returns where to continue. */
    private int loginWithoutScheme(int start, int end) {
        String word = text.substring(start, end);
        isCurl |= word.equals("curl");
        if (isCurl && at(end) == ' ' && CURL_USER.matcher(word).matches()) {
            return value(Span.LOGIN, start, skipBlanks(end));
        }
        if (isCurl && word.startsWith("-u") && (at(end) == ':' || text.startsWith(STARS, start + 2))) {
            return value(Span.LOGIN, start, start + 2);
        }
        boolean isUser = at(end) == '='
                ? USER_OPTIONS.contains(word) && "?&".indexOf(at(start - 1)) < 0
                : at(end) == ' ' && word.equals("-U");
        if (isUser) {
            int user = end + 1; // CIFS and Samba: DOMAIN/USER%PASSWORD
            while (isNameCharacter(at(user)) || "/\\@".indexOf(at(user)) >= 0) {
                user++;
            }
            return user > end + 1 && at(user) == '%' ? value("password", start, user + 1) : end;
        }
        int host = at(end) == ':' ? lastAtSignOfWord(start) : -1;
        boolean isOracle = host > end && text.startsWith("oracle:", start - 7) && at(nameEnd(end + 1)) == '/';
        int password = (isOracle ? nameEnd(end + 1) : end) + 1;
        if (host > password && (isOracle || isMysqlAddress(start, host))) {
            spans.add(new Span("@", password, host));
            return host;
        }
        return end;
    }

    /** Go's driver can omit the protocol and the address, which then resembles a part of a JDBC URL. */
    private boolean isMysqlAddress(int user, int atSign) {
        boolean isShort = text.startsWith("@(", atSign) || (text.startsWith("@/", atSign) && at(atSign + 2) != '/');
        return text.startsWith("@tcp(", atSign)
                || text.startsWith("@unix(", atSign)
                || (isShort && at(user - 1) != ':' && !text.startsWith("jdbc:", user));
    }

    /** Tells a header or a line of YAML from a sentence such as "cannot read the token: file not found". */
    private boolean isField(String name, int start, int value) {
        if (at(value - 1) == ':') {
            return isHeader(name) && at(value) != '/';
        }
        if (isHeader(name) || !quoteAt(value).isEmpty()) {
            return true;
        }
        int indent = start;
        while (at(indent - 1) == ' ') {
            indent--;
        }
        return at(indent - 1) == '\n' && at(endOfWord(value)) == '\n';
    }

    private static boolean isHeader(String name) {
        return name.equalsIgnoreCase("Authorization") || (Character.isUpperCase(name.charAt(0)) && name.contains("-"));
    }

    /** Records the value that starts here, and returns where to continue. */
    private int value(String name, int nameStart, int position) {
        int start = isAuthorizationScheme(position) ? skipBlanks(nameEnd(position)) : position;
        if (closesQuote(start)) {
            return start;
        }
        String quote = quoteAt(start);
        start += quote.length();
        boolean isPath = at(start) == '/' && !SecretNames.isSecret(name);
        if (isPath || text.startsWith("file:/", start) || text.startsWith("lrm://", start)) {
            return position;
        }
        int end = quote.isEmpty() ? unquotedEnd(nameStart, start) : quotedEnd(quote, start);
        String value = text.substring(start, end);
        boolean isFile = !SecretNames.isSecret(name) && KEY_FILE.matcher(value).matches();
        if (!isFile && !value.isBlank() && !SWITCHES.contains(value.toLowerCase(Locale.ROOT))) {
            spans.add(new Span(name, start, end));
        }
        return text.startsWith(quote, end) ? end + quote.length() : end;
    }

    private int quotedEnd(String quote, int start) {
        int i = start;
        while (at(i) != '\n' && !text.startsWith(quote, i)) {
            i += escapeLength(i);
        }
        return i;
    }

    /** A separator can be part of a password, so it counts only inside such a list, or before the next pair. */
    private int unquotedEnd(int nameStart, int start) {
        if (text.startsWith(STARS, start) && SEPARATORS.indexOf(at(start + STARS.length())) >= 0) {
            return start + STARS.length();
        }
        char before = nameStart == 0 && parameter.equals("options") ? ',' : at(nameStart - 1);
        char list = before == '?' || text.startsWith("&amp;", nameStart - 5) ? '&' : before;
        int i = text.startsWith("={", start - 1) ? quotedEnd("}", start) : start; // how ODBC quotes a value
        while (!closesQuote(i)) {
            char c = at(i);
            if (c == ',' && at(i + 1) == ',') { // how CIFS escapes a comma
                i += 2;
                continue;
            }
            boolean ends = Character.isWhitespace(c)
                    ? c != ' ' || !isOpen(before) || isPair(i + 1)
                    : SEPARATORS.indexOf(c) >= 0 && (c == list || isPair(i + 1));
            if (ends) {
                break;
            }
            i += escapeLength(i);
        }
        return i;
    }

    private int escapeLength(int i) {
        return at(i) == '\\' && at(i + 1) != '\n' ? 2 : 1;
    }

    private boolean isPair(int i) {
        return Character.isLetter(at(i)) && at(nameEnd(i)) == '=';
    }

    private boolean isAuthorizationScheme(int i) {
        return text.regionMatches(true, i, "bearer ", 0, 7) || text.regionMatches(true, i, "basic ", 0, 6);
    }

    /** A word of lower-case letters is prose, as in "bearer authentication". */
    private int bearerToken(int scheme, int schemeEnd) {
        int start = skipBlanks(schemeEnd);
        int end = start;
        boolean prose = true;
        while (isNameCharacter(at(end)) || "~+/=".indexOf(at(end)) >= 0) {
            prose &= end == start || Character.isLowerCase(at(end)) || at(end) == '.';
            end++;
        }
        if (text.startsWith(STARS, start)) {
            end = start + STARS.length();
        } else if (end - start < SHORTEST_BEARER_TOKEN
                || (schemeEnd - scheme == "basic".length() ? !isEncodedLogin(text.substring(start, end)) : prose)) {
            return schemeEnd;
        }
        spans.add(new Span("bearer", start, end));
        return end;
    }

    private static boolean isEncodedLogin(String word) {
        try {
            String login = new String(Base64.getDecoder().decode(word), StandardCharsets.UTF_8);
            return login.contains(":") && login.chars().noneMatch(c -> c < ' ' || c == 0xFFFD);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private int url(boolean isHttp, int start) {
        int host = login(isHttp, start);
        int path = authorityEnd(host) + 1;
        if (!isHttp || "/?".indexOf(at(path - 1)) < 0) {
            return host;
        }
        if (text.startsWith(STARS, path)) {
            spans.add(new Span(Span.PATH, path, path + STARS.length()));
            return path + STARS.length();
        }
        int prefixEnd = host;
        while (prefixEnd < host + WEBHOOK_PREFIX && !endsWord(prefixEnd)) {
            prefixEnd++;
        }
        if (endsWord(path)
                || !(parameter.equals(SecretRule.RECIPIENT)
                        || CHAT_WEBHOOK.matcher(text).region(host, prefixEnd).find())) {
            return host;
        }
        int end = endOfWord(path);
        spans.add(new Span(Span.PATH, path, end));
        return end;
    }

    /** Records the credentials of a URL, and returns where its host starts. In HTTP, a user alone is often a token. */
    private int login(boolean isHttp, int start) {
        String authority = text.substring(start, authorityEnd(start));
        int colon = authority.indexOf(':');
        int end = start + authority.lastIndexOf('@');
        if (end < start && colon >= 0 && at(start) != '[' && !isPort(authority.substring(colon + 1))) {
            end = lastAtSignOfWord(start); // the password has a slash that should have been escaped
        }
        boolean hasPassword = colon >= 0 && start + colon < end;
        if (end <= start || !(isHttp || hasPassword || text.startsWith(STARS + "@", start))) {
            return start;
        }
        spans.add(new Span(Span.LOGIN, start, end));
        return end + 1;
    }

    private static boolean isPort(String text) {
        return PORT.matcher(text.substring(0, (text + ",").indexOf(','))).matches();
    }

    private int authorityEnd(int start) {
        int i = start;
        while (!endsWord(i) && "/?#".indexOf(at(i)) < 0 && !(at(i) == ';' && isPair(i + 1))) {
            i++;
        }
        return i;
    }

    /** Remembers the result, because one word can hold many URLs. */
    private int lastAtSignOfWord(int start) {
        if (start > wordEnd) {
            for (wordEnd = start; !Character.isWhitespace(at(wordEnd)); wordEnd++) {
                lastAtSign = at(wordEnd) == '@' ? wordEnd : lastAtSign;
            }
        }
        return lastAtSign;
    }

    /** Reads the attributes of an XML tag, whose name and value may be a pair. */
    private int tag(int start) {
        int i = nameEnd(start);
        String tag = text.substring(start, i);
        List<Span> attributes = new ArrayList<>();
        while (true) {
            int name = skipWhitespace(i);
            int equals = skipWhitespace(nameEnd(name));
            int open = skipWhitespace(equals + 1);
            int close = at(equals) == '=' && "\"'".indexOf(at(open)) >= 0 ? text.indexOf(at(open), open + 1) : -1;
            if (name == i || close < 0) {
                break;
            }
            attributes.add(new Span(text.substring(name, nameEnd(name)), open + 1, close));
            i = close + 1;
        }
        String valueName = valueName(tag, attributes);
        for (Span attribute : attributes) {
            String name = attribute.label().equals("value") ? valueName : attribute.label();
            for (Span span : scan(name, attribute.in(text), secretNames)) {
                spans.add(new Span(name, attribute.start() + span.start(), attribute.start() + span.end()));
            }
        }
        return attributes.isEmpty() ? start : i;
    }

    /** A change can set a value without naming its parameter, which may be a password. */
    private String valueName(String tag, List<Span> attributes) {
        String name = attributes.stream()
                .filter(attribute -> attribute.label().equals("name"))
                .map(attribute -> attribute.in(text))
                .findFirst()
                .orElse("");
        return switch (tag) {
            case SecretRule.RECIPIENT -> tag;
            case "nvpair" -> name.isEmpty() ? "password" : name;
            case "change-attr" -> name.equals("value") ? "password" : name;
            default -> name;
        };
    }

    /** Outside the text, there are only line breaks. */
    private char at(int i) {
        return i < 0 || i >= text.length() ? '\n' : text.charAt(i);
    }

    private static boolean isNameCharacter(char c) {
        return Character.isLetterOrDigit(c) || c == '_' || c == '.' || c == '-';
    }

    private int nameEnd(int start) {
        int i = start;
        while (isNameCharacter(at(i))) {
            i++;
        }
        return i;
    }

    private int skipBlanks(int start) {
        int i = start;
        while (at(i) == ' ' || at(i) == '\t') {
            i++;
        }
        return i;
    }

    private int skipWhitespace(int start) {
        int i = start;
        while (i < text.length() && Character.isWhitespace(at(i))) {
            i++;
        }
        return i;
    }

    private boolean endsWord(int i) {
        return Character.isWhitespace(at(i)) || closesQuote(i);
    }

    private int endOfWord(int start) {
        int i = start;
        while (!endsWord(i)) {
            i++;
        }
        return i;
    }

    private String quoteAt(int i) {
        return QUOTES.stream()
                .filter(quote -> text.startsWith(quote, i))
                .findFirst()
                .orElse("");
    }

    private boolean closesQuote(int i) {
        return isOpen(at(i)) && !Character.isLetterOrDigit(at(i + 1));
    }

    private boolean isOpen(char quote) {
        return quote == '"' ? inDoubleQuotes : quote == '\'' && inSingleQuotes;
    }

    private void setOpen(char quote, boolean open) {
        if (quote == '"') {
            inDoubleQuotes = open;
        } else {
            inSingleQuotes = open;
        }
    }
}
