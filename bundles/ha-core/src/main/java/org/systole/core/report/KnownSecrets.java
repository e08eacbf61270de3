package org.systole.core.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.systole.cib.Element;
import org.systole.support.SecretNames;
import org.systole.support.SecretRule;

/** The secrets that a node's files and configuration hold, so that they are found wherever they were repeated. */
final class KnownSecrets {
    private static final int LARGEST = 64 << 10;
    private static final String FILE = "_file";

    private KnownSecrets() {}

    /** Of the keys between the nodes, and the administrator's password. */
    static Stream<String> inFiles(Path base) {
        Stream<String> keys = content(base.resolve("authkeys"))
                .lines()
                .map(line -> line.strip().split("\\s+", 3))
                .filter(words -> words.length == 3)
                .map(words -> words[2]);
        return Stream.concat(keys, Stream.of(content(base.resolve("var/admin.password"))));
    }

    /** Values of secret parameters, and what is in the files that parameters name for one. */
    static Stream<String> in(Element configuration) {
        return configuration.descendants().flatMap(element -> switch (element.name()) {
            case "nvpair" -> secrets(element.attribute("name", ""), element.attribute("value", ""));
            case "recipient" -> secrets(SecretRule.RECIPIENT, element.attribute("value", ""));
            default -> Stream.empty();
        });
    }

    private static Stream<String> secrets(String name, String value) {
        boolean named = name.endsWith(FILE) && SecretNames.isSecret(name.substring(0, name.length() - FILE.length()));
        try {
            return named ? Stream.of(content(Path.of(value))) : SecretRule.secrets(name, value).stream();
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    private static String content(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= LARGEST
                    ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    : "";
        } catch (IOException e) {
            return ""; // who cannot read it here has not repeated it here
        }
    }
}
