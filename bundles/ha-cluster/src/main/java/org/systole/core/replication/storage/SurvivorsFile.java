package org.systole.core.replication.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.systole.core.model.Position;

/**
 * Whose votes count after a majority was lost for ever: the nodes that are left, as an operator vouched for. They stand
 * in for one list of voters, by its position in the log, so that this ends by itself with the next list. The file is
 * replaced in one step; its lines are term, index, and the names.
 */
final class SurvivorsFile {
    private static final int BEFORE_NAMES = 2;

    private final Path file;
    private final FileOperations files;
    private Optional<Electorate> list;

    private SurvivorsFile(Path directory, FileOperations files) throws IOException {
        this.file = directory.resolve("survivors");
        this.files = files;
        this.list = Files.exists(file) ? Optional.of(read()) : Optional.empty();
    }

    /** @throws IOException if there is one that cannot be read */
    static SurvivorsFile open(Path directory, FileOperations files) throws IOException {
        return new SurvivorsFile(directory, files);
    }

    private Electorate read() throws IOException {
        List<String> lines =
                new String(files.read(file), StandardCharsets.UTF_8).lines().toList();
        try {
            Position since = new Position(Long.parseLong(lines.get(0)), Long.parseLong(lines.get(1)));
            List<String> names = lines.subList(BEFORE_NAMES, lines.size());
            if (!names.isEmpty()) {
                return new Electorate(since, names);
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw unreadable(e);
        }
        throw unreadable(null);
    }

    private IOException unreadable(Exception cause) {
        return new IOException(
                file + " does not list the surviving nodes and was modified outside Systole; remove it and repeat"
                        + " the quorum recovery: systole give-up",
                cause);
    }

    Optional<Electorate> list() {
        return list;
    }

    void save(Electorate left) throws IOException {
        String text = left.since().term() + "\n" + left.since().index() + "\n" + String.join("\n", left.names()) + "\n";
        files.replace(file, text);
        list = Optional.of(left);
    }
}
