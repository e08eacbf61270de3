package org.systole.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.systole.api.process.SecretFile;
import org.systole.api.text.FileText;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cib.legacy.LegacyImport;
import org.systole.cli.migrate.CibEdits;
import org.systole.core.plugin.ClusterPlugins;
import org.systole.core.plugin.PluginCodec;
import org.systole.core.plugin.PluginJar;
import org.systole.core.state.machine.BackupState;
import org.systole.support.InputLimit;
import org.systole.support.SecretNames;
import org.systole.support.TrustedWriters;

/** Collects the files from which a node of the restored cluster starts. */
public final class BackupCollector {
    private static final String OWNER_ONLY = "rw-------";

    private final Path base;
    private final Path root;
    private final BackupWriter archive = new BackupWriter();
    private final List<String> omissions = new ArrayList<>();

    public BackupCollector(Path base, Path root) {
        this.base = base;
        this.root = root;
    }

    /** Takes the CIB that contains the {@link BackupState}. */
    public BackupWriter collect(Element state) throws IOException {
        Element configuration = state.childOrEmpty("configuration");
        Element cib = state.withChildren(List.of(configuration, Element.of("status")))
                .without(BackupState.VOTER_SETTINGS)
                .without(BackupState.UNSTORED_FILES)
                .with("validate-with", LegacyImport.SCHEMA);
        addXml("cib.xml", CibEdits.withOption(cib, "maintenance-mode", "true"));
        state.attribute(BackupState.UNSTORED_FILES)
                .filter(files -> !files.isEmpty())
                .ifPresent(files -> omissions.add("the backup lacks " + files + ", which the cluster has not stored"
                        + " yet. Apply it (see systole help file apply), and repeat the backup"));
        addXml(BackupState.FILE, state.childOrEmpty(BackupState.ELEMENT));
        addPlugins(PluginCodec.state(state.childOrEmpty(BackupState.ELEMENT).childOrEmpty("plugins")));
        addAll(base, 1, "ha\\.cf|authkeys|.*\\.(conf|pem|key|crt)");
        useVoterSettings(state);
        addDeployed();
        addAll(base.resolve("var/admin.password"), 0, ".*");
        addAll(root.resolve("etc/systole"), 8, ".*");
        for (String path : configuration
                .descendants()
                .flatMap(BackupCollector::referencedFiles)
                .filter(name -> name.startsWith("/"))
                .distinct()
                .toList()) {
            addAll(Path.of(root + path), path.endsWith("/") ? 1 : 0, ".*");
        }
        addCertificates();
        return archive;
    }

    /** Why files were left out of the backup, one sentence each. */
    public List<String> omissions() {
        return List.copyOf(omissions);
    }

    /** The restored machines are the voters, so a worker's own {@code ha.cf} does not suit them. */
    private void useVoterSettings(Element state) throws IOException {
        Optional<String> settings = state.attribute(BackupState.VOTER_SETTINGS);
        if (settings.isPresent()) {
            archive.add("base/ha.cf", "rw-r--r--", Base64.getDecoder().decode(settings.get()));
        } else if (BackupRestorer.hasWorkerSettings(base)) {
            omissions.add("no voter has supplied its ha.cf, so the backup has that of this worker. "
                    + BackupRestorer.WORKER_REMEDY);
        }
    }

    /** A restore creates a safe directory, so it could activate a file that this node refuses. */
    private void addDeployed() throws IOException {
        TrustedWriters writers = new TrustedWriters(Set.of(Files.getOwner(base).getName()), true);
        for (Path file : find(base.resolve("deploy"), 1, "[^.].*\\.(jar|cfg)")) {
            Optional<String> violation = writers.violation(file);
            if (violation.isPresent()) {
                omissions.add(file + " is not in the backup, because " + violation.get());
            } else {
                add(file);
            }
        }
    }

    /** The site's own agents and alert scripts, and files with secrets or certificates. */
    private static Stream<String> referencedFiles(Element element) {
        String value = element.attribute("value", "");
        String name = element.attribute("name", "");
        return switch (element.name()) {
            case "primitive", "template" ->
                element
                        .attribute("provider")
                        .filter(provider -> !provider.matches("heartbeat|pacemaker"))
                        .map(provider -> "/usr/lib/ocf/resource.d/" + provider + "/")
                        .stream();
            case "alert" -> Stream.concat(element.attribute("path").stream(), alertPrograms(element));
            case "nvpair" ->
                SecretFile.isReference(value)
                        ? Stream.of(value.substring("file:".length()))
                        : Stream.of(value)
                                .filter(any -> name.matches("identity_file|(smtp_)?ca_file")
                                        || (SecretNames.matches(name) && !SecretNames.holdsSecret(name)));
            default -> Stream.empty();
        };
    }

    /** The parameter of the notifier {@code command}. Resources use the same name for the services' own software. */
    private static Stream<String> alertPrograms(Element alert) {
        return alert.descendants()
                .filter(pair -> pair.attribute("name", "").equals("program"))
                .map(pair -> pair.attribute("value", "").strip());
    }

    /** A key may be protected only by its directory, whose mode is not restored, so other users lose their access. */
    private void addCertificates() throws IOException {
        Path file = base.resolve("management.conf");
        Properties settings = new Properties();
        try {
            if (Files.exists(file)) {
                settings.load(new StringReader(String.join("\n", FileText.lines(InputLimit.SETTINGS.read(file)))));
            }
            for (String name : settings.stringPropertyNames()) {
                if (name.endsWith(".certificate") || name.endsWith(".key")) {
                    for (Path found :
                            find(base.resolve(settings.getProperty(name).strip()), 0, ".*")) {
                        String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(found));
                        add(found, name.endsWith(".key") ? mode.replaceFirst("...$", "---") : mode);
                    }
                }
            }
        } catch (IllegalArgumentException e) {
            omissions.add("the certificates of " + file + " may be missing, because it is invalid: " + e.getMessage());
        }
    }

    private void addPlugins(ClusterPlugins plugins) throws IOException {
        for (String checksum : plugins.checksums()) {
            addAll(jar(checksum), 0, ".*");
        }
        for (String name : plugins.installed().keySet()) {
            for (PluginJar current : plugins.current(name).stream().toList()) {
                Path jar = jar(current.sha256());
                if (Files.notExists(jar) || !BackupArchive.sha256(jar).equals(current.sha256())) {
                    throw new IOException("this node has no intact copy of the plug-in " + name + "; use another node");
                }
                archive.add("base/var/plugins/" + name + ".jar", OWNER_ONLY, jar);
            }
        }
    }

    private Path jar(String checksum) {
        return base.resolve("var/cluster-jars/" + checksum + ".jar");
    }

    private void addXml(String name, Element content) throws IOException {
        String text = Xml.print(content);
        byte[] xml = text.getBytes(UTF_8);
        String subject = "the backup could not be restored, because its " + name;
        InputLimit.CONFIGURATION.check(subject, xml);
        Optional<String> excess = name.equals("cib.xml") ? Xml.tooLargeForNode(subject, text) : Optional.empty();
        if (excess.isPresent()) {
            throw new IOException(excess.get());
        }
        archive.add("base/" + name, OWNER_ONLY, xml);
    }

    private void addAll(Path start, int depth, String names) throws IOException {
        for (Path file : find(start, depth, names)) {
            add(file);
        }
    }

    private void add(Path file) throws IOException {
        add(file, PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    /** Files of the node's own user or group get the user and group of the restoring process. */
    private void add(Path file, String mode) throws IOException {
        String name = file.startsWith(base) ? "base/" + base.relativize(file) : "root/" + root.relativize(file);
        archive.add(name, mode, file);
        PosixFileAttributes own = Files.readAttributes(file, PosixFileAttributes.class);
        PosixFileAttributes usual =
                Files.readAttributes(file.startsWith(base) ? base : root, PosixFileAttributes.class);
        if (!own.owner().equals(usual.owner())) {
            archive.setOwnership(BackupArchive.OWNER, name, own.owner().getName());
        }
        if (!own.group().equals(usual.group())) {
            archive.setOwnership(BackupArchive.GROUP, name, own.group().getName());
        }
    }

    private static List<Path> find(Path start, int depth, String names) throws IOException {
        if (Files.notExists(start)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(start.normalize(), depth, FileVisitOption.FOLLOW_LINKS)) {
            return found.filter(Files::isRegularFile)
                    .filter(path -> path.getFileName().toString().matches(names))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
