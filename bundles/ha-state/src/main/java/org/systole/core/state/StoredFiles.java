package org.systole.core.state;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

/** The shared files that the cluster stores, by path. See decision 0045. */
public record StoredFiles(NavigableMap<String, StoredFile> all) {
    public static final StoredFiles NONE = new StoredFiles(new TreeMap<>());

    private static final String ELEMENT = "stored-file";

    public StoredFiles {
        all = Collections.unmodifiableNavigableMap(new TreeMap<>(all));
    }

    public Optional<StoredFile> of(String file) {
        return Optional.ofNullable(all.get(file));
    }

    /** What the next {@link FileUpdate} of the file must name. */
    public long revision(String file) {
        return all.getOrDefault(file, StoredFile.NONE).revision();
    }

    /** Why the update is refused, if it is. */
    public Optional<String> refusal(FileUpdate update) {
        return revision(update.file()) == update.revision()
                ? Optional.empty()
                : Optional.of("the stored version of " + update.file() + " has changed meanwhile; try again");
    }

    /** A resource reads one file, so the readers leave the file that they have read before. */
    public StoredFiles after(FileUpdate update, long at, String origin) {
        NavigableMap<String, StoredFile> next = new TreeMap<>(all);
        next.replaceAll((_, file) -> file.withReaders(file.readers().stream()
                .filter(reader -> !update.readers().contains(reader))
                .toList()));
        next.put(update.file(), all.getOrDefault(update.file(), StoredFile.NONE).after(update, at, origin));
        return new StoredFiles(next).readBy(_ -> true);
    }

    /** Only the files with one of these readers. Otherwise a new service would get the file of a deleted one. */
    public StoredFiles readBy(Predicate<ResourceId> exists) {
        NavigableMap<String, StoredFile> next = new TreeMap<>(all);
        return next.values().removeIf(file -> file.readers().stream().noneMatch(exists)) ? new StoredFiles(next) : this;
    }

    /** Without any content, except for the current one of the files that these resources read. */
    public StoredFiles revealedTo(Predicate<ResourceId> readers) {
        NavigableMap<String, StoredFile> next = new TreeMap<>(all);
        next.replaceAll((_, file) -> file.withheld(file.readers().stream().anyMatch(readers)));
        return new StoredFiles(next);
    }

    public Stream<Element> write() {
        return all.entrySet().stream().map(file -> file.getValue().write(Element.of(ELEMENT, "path", file.getKey())));
    }

    /** Reads the children that {@link #write} has made. */
    public static StoredFiles read(Element parent) {
        NavigableMap<String, StoredFile> all = new TreeMap<>();
        parent.children(ELEMENT).forEach(file -> all.put(StoredXml.need(file, "path"), StoredFile.read(file)));
        return new StoredFiles(all);
    }
}
