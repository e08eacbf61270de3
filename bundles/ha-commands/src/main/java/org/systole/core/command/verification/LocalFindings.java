package org.systole.core.command.verification;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.systole.cib.Element;
import org.systole.cib.legacy.Note;
import org.systole.cib.load.Loading;
import org.systole.cib.verify.Finding;
import org.systole.cib.view.FenceDevices;
import org.systole.core.command.session.Session;
import org.systole.core.command.syntax.CommandExtension;
import org.systole.core.command.syntax.CommandExtension.Origin;
import org.systole.support.CommandLines;

/** The findings of {@code crm_verify} that depend on this machine's files and programs. */
final class LocalFindings {
    private static final String PLUGIN = "external/";
    private static final Pattern COMMAND = Pattern.compile("run: (systole (?:resource update|stonith create) .*)$");

    private LocalFindings() {}

    static List<Finding> ofCluster(Session session) {
        return ofExtensions(session.cib(), Origin.CLUSTER, session);
    }

    private static List<Finding> ofExtensions(Element cib, Origin origin, Session session) {
        return CommandExtension.INSTALLED.stream()
                .flatMap(extension -> extension.verify(cib, origin, session).stream())
                .toList();
    }

    /** For a configuration that is not running. If it is a file, the commands in the remedies edit that file. */
    static Loading addTo(Loading loading, Session session, String source) {
        if (!(loading instanceof Loading.Loaded loaded)) {
            return loading;
        }
        List<Finding> all = new ArrayList<>(loaded.findings());
        if (loaded.usable()) {
            boolean imported = loaded.notes().stream().anyMatch(note -> note.kind() == Note.Kind.WARNING);
            all.addAll(ofExtensions(loaded.cib(), imported ? Origin.IMPORTED_FILE : Origin.FILE, session));
            all.addAll(missingDrivers(
                    loaded.cib(),
                    type -> session.cluster().fencing().metadata(type).isPresent()));
        }
        UnaryOperator<String> onFile = text -> source.startsWith("-") ? text : editing(source, text);
        return new Loading.Loaded(
                loaded.cib(),
                loaded.notes().stream()
                        .map(n -> new Note(n.kind(), n.location(), n.object(), onFile.apply(n.sentence())))
                        .toList(),
                all.stream().map(f -> f.withFix(onFile.apply(f.fix()))).toList());
    }

    /** Without a node no agent can check parameters, so setting them needs {@code --force}. */
    private static String editing(String file, String remedy) {
        return COMMAND.matcher(remedy)
                .replaceAll(command -> Matcher.quoteReplacement("run: CIB_file=" + CommandLines.join(List.of(file))
                        + " " + command.group(1) + (command.group(1).contains(" meta ") ? "" : " --force")));
    }

    /** If even a built-in driver is missing, the drivers are not known, and nothing is reported. */
    static List<Finding> missingDrivers(Element cib, Predicate<String> hasDriver) {
        return FenceDevices.of(cib).devices(Map.of()).stream()
                .filter(device -> device.type().startsWith(PLUGIN))
                .filter(device -> !hasDriver.test(device.type()) && hasDriver.test("apc"))
                .map(device -> new Finding(
                        Finding.Severity.WARNING,
                        "fence-plugin-missing",
                        device.primitive().element().location(),
                        device.id(),
                        "fence device " + device.id() + " needs " + device.type()
                                + ", which is not installed on this machine; a failed node's resources stay down"
                                + " unless some node can fence it",
                        device.type().equals("external/ipmi")
                                ? "install fence_ipmilan and ipmitool on every node"
                                : "install it as /usr/lib/stonith/plugins/" + device.type() + " on every node"))
                .toList();
    }
}
