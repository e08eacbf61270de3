package org.systole.cli.device;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.api.text.FileText;
import org.systole.core.command.ExitCode;
import org.systole.core.fencing.config.FencingParameters;
import org.systole.core.fencing.config.FencingParameters.Problem;
import org.systole.support.InputLimit;
import org.systole.support.SecretRule;
import org.systole.support.SettingLine;

/**
 * The parameters of the device as they were given: words, files, and the standard input. Later ones win over earlier
 * ones, words over files.
 *
 * @param values by name
 * @param warnings what the operator should know
 */
record Parameters(SortedMap<String, String> values, List<String> warnings) {
    private static final String STANDARD_INPUT = "-";

    Parameters {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        warnings = List.copyOf(warnings);
    }

    /**
     * Collects them.
     *
     * @throws Wrong naming the word, or the file and its line
     */
    static Parameters of(Order order, BufferedReader input) throws Wrong {
        TreeMap<String, String> values = new TreeMap<>();
        List<String> warnings = new ArrayList<>();
        for (String file : order.files()) {
            List<String> lines = lines(file, input);
            for (int i = 0; i < lines.size(); i++) {
                String line = SettingLine.normalizeSpaces(lines.get(i)).strip();
                if (!line.isEmpty() && !line.startsWith("#")) {
                    put(line, file + ":" + (i + 1), values);
                }
            }
            if (!file.equals(STANDARD_INPUT)) {
                warn(file, values, warnings);
            }
        }
        for (String word : order.given()) {
            put(word, "--param", values);
            String name = word.substring(0, word.indexOf('=')).strip();
            if (values.get(name).equals(STANDARD_INPUT)) {
                values.put(name, lineOf(input, name));
            }
        }
        return new Parameters(values, warnings);
    }

    private static void put(String word, String where, Map<String, String> values) throws Wrong {
        if (!FileText.isIntact(word)) {
            throw new Wrong(ExitCode.DATA, where + " " + FileText.NOT_TEXT);
        }
        int equals = word.indexOf('=');
        if (equals < 1) {
            throw new Wrong(
                    ExitCode.USAGE,
                    where + ": a parameter must have the form NAME=VALUE"
                            + (equals < 0 && where.equals("--param") ? ", and '" + word + "' has no '='" : ""));
        }
        values.put(word.substring(0, equals).strip(), word.substring(equals + 1).strip());
    }

    private static String lineOf(BufferedReader input, String name) throws Wrong {
        try {
            String line = input.readLine();
            if (line == null) {
                throw new Wrong(ExitCode.NO_INPUT, "parameter " + name + "=-: no more lines on standard input");
            }
            return line;
        } catch (IOException e) {
            throw new Wrong(ExitCode.NO_INPUT, "parameter " + name + "=-: cannot read standard input");
        }
    }

    private static List<String> lines(String file, BufferedReader input) throws Wrong {
        try {
            return file.equals(STANDARD_INPUT)
                    ? input.lines().toList()
                    : FileText.lines(InputLimit.SETTINGS.read(Path.of(file)));
        } catch (NoSuchFileException e) {
            throw new Wrong(ExitCode.NO_INPUT, "--param-file " + file + ": file not found");
        } catch (AccessDeniedException e) {
            throw new Wrong(ExitCode.NO_INPUT, "--param-file " + file + ": permission denied");
        } catch (IOException e) {
            String what = Files.isDirectory(Path.of(file)) ? "it is a directory" : "it cannot be read as text";
            throw new Wrong(ExitCode.NO_INPUT, "--param-file " + file + ": " + what);
        }
    }

    private static void warn(String file, Map<String, String> values, List<String> warnings) {
        boolean secret = values.entrySet().stream().anyMatch(e -> SecretRule.containsSecret(e.getKey(), e.getValue()));
        try {
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(Path.of(file));
            if (secret
                    && (mode.contains(PosixFilePermission.GROUP_READ)
                            || mode.contains(PosixFilePermission.OTHERS_READ))) {
                warnings.add("--param-file " + file
                        + " contains a secret and is readable by other users; run chmod 600 on it");
            }
        } catch (IOException | UnsupportedOperationException e) {
            warnings.add("--param-file " + file + ": cannot check whether other users can read it");
        }
    }

    /** As the driver is told them, with its defaults; what nobody reads or is missing is found before the device is. */
    Parameters checked(Metadata metadata, String type) throws Wrong {
        List<Problem> problems = FencingParameters.problems(type, metadata, values);
        if (!problems.isEmpty()) {
            throw new Wrong(
                    ExitCode.DATA, problems.stream().map(Problem::toString).collect(Collectors.joining("; ")));
        }
        return new Parameters(FencingParameters.told(metadata, values), warnings);
    }
}
