package org.systole.core.state;

import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;
import org.systole.cib.Element;

/**
 * The next state of a {@link StoredFile}, and the restarts that belong to it. The text form omits the content.
 *
 * @param revision of the stored file that it replaces; 0 for none
 * @param undisturbed the readers that are not restarted, although they are active
 * @param superseded the digests of copies on the nodes that it replaces
 */
public record FileUpdate(
        String file,
        long revision,
        String base64,
        List<ResourceId> readers,
        List<ResourceId> undisturbed,
        List<String> superseded,
        Optional<NodeId> sparedNode) {
    public static final String ELEMENT = "file-update";

    public FileUpdate {
        readers = List.copyOf(readers);
        undisturbed = List.copyOf(undisturbed);
        superseded = List.copyOf(superseded);
    }

    /** An update that restarts nothing. */
    public static FileUpdate of(String file, long revision, byte[] content, List<ResourceId> readers) {
        String base64 = Base64.getEncoder().encodeToString(content);
        return new FileUpdate(file, revision, base64, readers, readers, List.of(), Optional.empty());
    }

    public FileUpdate restartingAllExcept(List<ResourceId> others) {
        return new FileUpdate(file, revision, base64, readers, others, superseded, sparedNode);
    }

    public FileUpdate superseding(List<String> digests, Optional<NodeId> exceptOn) {
        return new FileUpdate(file, revision, base64, readers, undisturbed, digests, exceptOn);
    }

    public byte[] content() {
        return Base64.getDecoder().decode(base64);
    }

    /** The readers that are restarted if they are active. */
    public List<ResourceId> restarted() {
        return readers.stream().filter(reader -> !undisturbed.contains(reader)).toList();
    }

    public Element write() {
        return withLists(StoredXml.of(ELEMENT, "path", file, "revision", revision), readers, superseded, sparedNode)
                .with("undisturbed", text(undisturbed))
                .with("content", base64);
    }

    public static FileUpdate read(Element element) {
        return new FileUpdate(
                StoredXml.need(element, "path"),
                StoredXml.number(element, "revision"),
                StoredXml.need(element, "content"),
                resources(element, "readers"),
                resources(element, "undisturbed"),
                words(element, "superseded"),
                element.attribute("spared").map(NodeId::new));
    }

    static Element withLists(
            Element element, List<ResourceId> readers, List<String> superseded, Optional<NodeId> spared) {
        Element listed = element.with("readers", text(readers)).with("superseded", String.join(" ", superseded));
        return spared.map(node -> listed.with("spared", node.value())).orElse(listed);
    }

    private static String text(List<ResourceId> resources) {
        return resources.stream().map(ResourceId::value).collect(Collectors.joining(" "));
    }

    static List<ResourceId> resources(Element element, String attribute) {
        return words(element, attribute).stream().map(ResourceId::new).toList();
    }

    static List<String> words(Element element, String attribute) {
        return StoredXml.words(element.attribute(attribute, ""));
    }

    @Override
    public String toString() {
        return "file " + file;
    }
}
