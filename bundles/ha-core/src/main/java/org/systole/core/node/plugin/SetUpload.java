package org.systole.core.node.plugin;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.systole.boot.NodePlugins;
import org.systole.core.command.PluginJars;
import org.systole.core.plugin.PluginJar;
import org.systole.core.plugin.PluginSet;

/** Receives the files of one set into temporary files, and checks each without running its code. One thread. */
final class SetUpload implements PluginJars.Upload {
    /** A node of release 0.3.0 fetches no larger jar. */
    private static final int MAX_BYTES_DURING_UPGRADE = 16 << 20;

    /** One byte more than the launcher accepts, so that it refuses the file. */
    private static final int SETTINGS_BYTES = (1 << 20) + 1;

    private static final Pattern SYMBOLIC_NAME = Pattern.compile("\\w[\\w.-]{0,199}");

    /** Supplies a jar that the cluster has stored. */
    private final PluginReconciler.Jars stored;

    private final JarStore store;
    private final NodePlugins launcher;
    private final boolean runsPlugins;
    private final boolean upgrading;
    private final SortedMap<String, Member> members = new TreeMap<>();
    private final List<Path> temporary = new ArrayList<>();
    private long free;
    private int files;

    private record Member(String fileName, PluginJar jar, Path content) {}

    /** @param upgrading whether a node may run release 0.3.0 */
    SetUpload(
            JarStore store,
            PluginReconciler.Jars stored,
            NodePlugins launcher,
            boolean runsPlugins,
            boolean upgrading) {
        this.store = store;
        this.stored = stored;
        this.launcher = launcher;
        this.runsPlugins = runsPlugins;
        this.upgrading = upgrading;
        this.free = upgrading ? MAX_BYTES_DURING_UPGRADE : PluginSet.MAX_BYTES;
    }

    @Override
    public List<String> add(String fileName, InputStream content, OptionalLong size) throws IOException {
        if (fileName.endsWith(".cfg")) {
            addSettings(fileName, fileName, content);
            return List.of();
        }
        if (fileName.matches(".*\\.(tar|tgz|tar\\.\\w+)")) {
            throw new IOException(fileName + " is a tar archive; pack the files with zip, or name them one by one");
        }
        String label = fileName.equals("-") ? "the input" : fileName;
        if (size.orElse(0) > free) {
            throw tooLarge(label);
        }
        Path file = receive(label, content);
        if (!SetArchive.isArchive(fileName, file)) {
            addJar(label, file);
            return List.of();
        }
        List<String> ignored = SetArchive.read(label, file, (entryLabel, name, entry) -> {
            if (name.endsWith(".cfg")) {
                addSettings(entryLabel, name, entry);
            } else {
                addJar(entryLabel, receive(entryLabel, entry));
            }
        });
        Files.delete(file);
        return ignored;
    }

    private void addSettings(String label, String fileName, InputStream content) throws IOException {
        byte[] text = content.readNBytes(SETTINGS_BYTES);
        byte[] jar;
        try {
            jar = launcher.packageSettings(fileName, text);
        } catch (IOException e) {
            throw new IOException(label + " " + e.getMessage(), e);
        }
        addJar(label, receive(label, new ByteArrayInputStream(jar)));
    }

    private Path receive(String label, InputStream content) throws IOException {
        Optional<Path> file = store.receive(content, free);
        file.ifPresent(temporary::add);
        return file.orElseThrow(() -> tooLarge(label));
    }

    private IOException tooLarge(String label) {
        return new IOException(
                upgrading
                        ? label + " is larger than 16 MiB, which needs this version on all nodes; finish the upgrade"
                        : "with " + label + ", the set exceeds the limit of " + (PluginSet.MAX_BYTES >> 20) + " MiB");
    }

    private void addJar(String label, Path file) throws IOException {
        if (++files > PluginSet.MAX_FILES) {
            throw new IOException("with " + label + ", the set exceeds the limit of " + PluginSet.MAX_FILES + " files");
        }
        if (files > 1 && upgrading) {
            throw new IOException("a set of several files needs this version on all nodes; finish the upgrade, or"
                    + " install one file at a time");
        }
        free -= Files.size(file);
        NodePlugins.Inspection found = launcher.inspect(file);
        if (found.refusal().isPresent()) {
            throw new IOException(
                    LocalInventory.text(label + " " + found.refusal().get()));
        }
        if (!SYMBOLIC_NAME.matcher(found.symbolicName()).matches()) {
            throw new IOException(
                    label + " has an invalid Bundle-SymbolicName; use at most 200 letters, digits and . _ -");
        }
        Member member = new Member(label, new PluginJar(found.version(), found.sha256()), file);
        Member other = members.putIfAbsent(found.symbolicName(), member);
        if (other != null && !other.jar().equals(member.jar())) {
            throw new IOException(other.fileName() + " and " + label + " are both " + found.symbolicName()
                    + "; a node runs one version of it, so leave out the other");
        }
    }

    @Override
    public PluginSet set() {
        SortedMap<String, Optional<PluginJar>> targets = new TreeMap<>();
        members.forEach((name, member) -> targets.put(name, Optional.of(member.jar())));
        return new PluginSet(targets);
    }

    @Override
    public String dryRun(PluginSet set) throws IOException, InterruptedException {
        if (!runsPlugins) {
            return "";
        }
        List<Path> jars = new ArrayList<>();
        for (String name : set.names()) {
            Optional<PluginJar> jar = set.targets().get(name);
            if (jar.isPresent()) {
                jars.add(
                        members.containsKey(name)
                                ? members.get(name).content()
                                : stored.fetch(jar.get().sha256()));
            }
        }
        NodePlugins.Outcome outcome = launcher.dryRun(jars, set.removed());
        if (!outcome.succeeded()) {
            throw new IOException("on this node, " + LocalInventory.text(outcome.message()));
        }
        return outcome.message();
    }

    @Override
    public void keep() throws IOException {
        for (Member member : members.values()) {
            store.put(member.jar().sha256(), member.content());
        }
    }

    @Override
    public void close() {
        temporary.forEach(JarStore::discard);
    }
}
