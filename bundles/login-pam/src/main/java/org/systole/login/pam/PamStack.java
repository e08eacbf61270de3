package org.systole.login.pam;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code auth} and {@code account} rules of a PAM service, and of the files that it includes. Before Linux-PAM
 * 1.7.2, the {@code account} step of the lockout modules clears an account's failures even if no password was checked.
 * A recheck therefore runs a copy of the rules without those modules. See decision 0060.
 */
final class PamStack {
    /** PAM uses its rules for a step that the service lacks. */
    private static final String FALLBACK = "other";

    private static final List<String> DIRECTORIES = List.of("etc/pam.d", "usr/lib/pam.d", "usr/etc/pam.d");
    private static final Pattern RELEVANT = Pattern.compile("(?i)(@include|-?auth|-?account)\\s.*");
    private static final Pattern INCLUDE = Pattern.compile("(?i)(@include|\\S+\\s+(?:include|substack))\\s+(\\S+).*");
    private static final Pattern AUTH = Pattern.compile("(?i)-?auth\\s.*");
    private static final Pattern LOCKOUT_MODULE = Pattern.compile("\\S*\\bpam_(faillock|tally2?)\\.so\\b");

    private final Path root;
    private final String service;

    /** The rules by the name under which their file is included. */
    private final Map<String, List<String>> files = new LinkedHashMap<>();

    private final List<String> missing = new ArrayList<>();

    private PamStack(Path root, String service) {
        this.root = root;
        this.service = service;
    }

    /** Reads the files below the root directory. */
    static PamStack read(Path root, String service) throws IOException {
        PamStack stack = new PamStack(root, service);
        stack.load(service, Optional.empty());
        int ownMissing = stack.missing.size();
        stack.load(FALLBACK, Optional.empty());
        stack.missing.subList(ownMissing, stack.missing.size()).clear();
        return stack;
    }

    private void load(String name, Optional<Path> includer) throws IOException {
        Optional<Path> file = find(name);
        if (file.isEmpty()) {
            includer.ifPresent(parent -> missing.add(parent + " includes " + name + ", which is missing"));
        } else if (!files.containsKey(name)) {
            List<String> rules = Files.readString(file.get(), ISO_8859_1)
                    .replaceAll("#.*", "")
                    .replaceAll("\\\\[ \\t]*\\n", " ")
                    .lines()
                    .map(String::strip)
                    .filter(RELEVANT.asMatchPredicate())
                    .toList();
            files.put(name, rules);
            for (String rule : rules) {
                Matcher include = INCLUDE.matcher(rule);
                if (include.matches()) {
                    load(include.group(2), file);
                }
            }
        }
    }

    private Optional<Path> find(String name) {
        return DIRECTORIES.stream()
                .map(directory -> root.resolve(directory).resolve(name))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Why PAM cannot use the service, with the remedy. */
    Optional<String> problem() {
        String lines = " the lines 'auth include common-auth' and 'account include common-account' (on RHEL-like"
                + " systems, password-auth in both)";
        // Without the file, PAM would silently use the rules of the service "other".
        return files.containsKey(service)
                ? missing.stream().findFirst().map(cause -> cause + "; the service usually has" + lines)
                : Optional.of(
                        root.resolve(DIRECTORIES.get(0)).resolve(service) + " is missing; create it with" + lines);
    }

    /** Whether the {@code account} step can clear the failed logins of an account. */
    boolean clearsFailures() {
        return files.values().stream()
                .flatMap(List::stream)
                .anyMatch(rule -> !AUTH.matcher(rule).matches()
                        && LOCKOUT_MODULE.matcher(rule).find());
    }

    /**
     * Writes the {@code account} rules for {@code pam_start_confdir}. A lockout module always succeeds in that step, so
     * {@code pam_permit} takes its place, which also keeps the jumps of other rules.
     */
    void writeWithoutLockoutModules(Path directory) throws IOException {
        for (Map.Entry<String, List<String>> file : files.entrySet()) {
            List<String> rules = file.getValue().stream()
                    .filter(rule -> !AUTH.matcher(rule).matches())
                    .map(rule -> rewritten(rule, directory))
                    .toList();
            Files.write(copy(file.getKey(), directory), rules, ISO_8859_1);
        }
    }

    private String rewritten(String rule, Path directory) {
        Matcher include = INCLUDE.matcher(rule);
        return include.matches()
                ? include.group(1) + " " + copy(include.group(2), directory)
                : LOCKOUT_MODULE.matcher(rule).replaceAll("pam_permit.so");
    }

    /** The name of a service has no capital letter, so the other copies cannot collide with it. */
    private Path copy(String name, Path directory) {
        boolean isService = name.equals(service) || name.equals(FALLBACK);
        return directory.resolve(
                isService ? name : "Included" + List.copyOf(files.keySet()).indexOf(name));
    }
}
