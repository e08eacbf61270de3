package org.systole.core.state;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;
import org.systole.core.model.SharedFileReport;

/**
 * A file that must be identical on all nodes, as the cluster stores it.
 *
 * @param revision counts the updates, also those that keep the content
 * @param readers the resources that read it
 * @param versions the newest first, which is the one that resources start with
 * @param superseded the digests of the contents that a node replaces without being asked
 * @param sparedNode keeps its copy all the same, until a resource starts there
 */
public record StoredFile(
        long revision,
        List<ResourceId> readers,
        List<Version> versions,
        List<String> superseded,
        Optional<NodeId> sparedNode) {
    public static final int MAX_VERSIONS = 5;
    private static final int MAX_SUPERSEDED = 100;

    static final StoredFile NONE = new StoredFile(0, List.of(), List.of(), List.of(), Optional.empty());

    public StoredFile {
        readers = readers.stream().distinct().sorted().toList();
        versions = List.copyOf(versions);
        superseded = List.copyOf(superseded);
    }

    /**
     * One content of the file. It may hold passwords, so the text form omits it.
     *
     * @param base64 empty where this node may not read it
     * @param at cluster time in seconds
     */
    public record Version(long number, String digest, Optional<String> base64, long at, String origin) {
        public Optional<byte[]> content() {
            return base64.map(Base64.getDecoder()::decode);
        }

        @Override
        public String toString() {
            return "version " + number;
        }
    }

    public Version current() {
        return versions.getFirst();
    }

    /** The content with this digest, if it is among the versions. */
    public Optional<byte[]> content(String digest) {
        return versions.stream()
                .filter(version -> version.digest().equals(digest))
                .findFirst()
                .flatMap(Version::content);
    }

    /** Whether a copy with this digest is more than a local edit. */
    public boolean knows(String digest) {
        return current().digest().equals(digest) || superseded.contains(digest);
    }

    StoredFile after(FileUpdate update, long at, String origin) {
        String digest = SharedFileReport.version(update.content());
        Optional<Version> before = versions.stream().findFirst();
        Version next = before.filter(version -> version.digest().equals(digest))
                .orElseGet(() -> new Version(
                        before.map(Version::number).orElse(0L) + 1, digest, Optional.of(update.base64()), at, origin));
        return new StoredFile(
                revision + 1,
                update.readers(),
                Stream.concat(Stream.of(next), versions.stream())
                        .distinct()
                        .limit(MAX_VERSIONS)
                        .toList(),
                Stream.of(before.map(Version::digest).stream(), update.superseded().stream(), superseded.stream())
                        .flatMap(digests -> digests)
                        .filter(other -> !other.equals(digest))
                        .distinct()
                        .limit(MAX_SUPERSEDED)
                        .toList(),
                update.sparedNode());
    }

    StoredFile withReaders(List<ResourceId> others) {
        return new StoredFile(revision, others, versions, superseded, sparedNode);
    }

    /** The same with only the current content, or with none. */
    StoredFile withheld(boolean keepsCurrent) {
        return new StoredFile(
                revision,
                readers,
                versions.stream()
                        .map(v -> keepsCurrent && v.number() == current().number()
                                ? v
                                : new Version(v.number(), v.digest(), Optional.empty(), v.at(), v.origin()))
                        .toList(),
                superseded,
                sparedNode);
    }

    Element write(Element element) {
        return FileUpdate.withLists(element, readers, superseded, sparedNode)
                .with("revision", String.valueOf(revision))
                .withChildren(versions.stream().map(StoredFile::write).toList());
    }

    private static Element write(Version version) {
        Element element = StoredXml.of("version", "number", version.number(), "digest", version.digest())
                .with("at", String.valueOf(version.at()))
                .with("origin", version.origin());
        return version.base64().map(text -> element.with("content", text)).orElse(element);
    }

    static StoredFile read(Element element) {
        return new StoredFile(
                StoredXml.number(element, "revision"),
                FileUpdate.resources(element, "readers"),
                element.children("version")
                        .map(version -> new Version(
                                StoredXml.number(version, "number"),
                                StoredXml.need(version, "digest"),
                                version.attribute("content"),
                                StoredXml.number(version, "at"),
                                StoredXml.need(version, "origin")))
                        .toList(),
                FileUpdate.words(element, "superseded"),
                element.attribute("spared").map(NodeId::new));
    }
}
