package org.systole.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.systole.cli.HelpTexts;
import org.systole.cli.shadow.CrmShadow;
import org.systole.core.command.program.Commands;
import org.systole.core.command.words.Syntax;

/**
 * Called while the distribution is built: {@code Main VERSION DATE SOURCES TARGET}. Makes {@code TARGET/share}, which
 * lies beside the commands, {@code TARGET/help.txt}, {@code TARGET/maven}, the sources and Javadoc of the plug-in API,
 * {@code TARGET/system}, what packages put elsewhere, and {@code TARGET/control}, the Debian package's scripts.
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        String version = arguments[0];
        String date = arguments[1].substring(0, "2026-11-01".length());
        Path sources = Path.of(arguments[2]);
        Path target = Path.of(arguments[3]);
        share(target.resolve("share"), version, date);
        write(target.resolve("help.txt"), HelpTexts.of(commands()));
        system(target.resolve("system"), sources, version, date);
        control(target.resolve("control"), sources.resolve("distribution/src"));
        template(sources.resolve("docs/how-to/plugins.md"), target.resolve("share/plugin-template"));
        template(sources.resolve("docs/reference/plugin-api.md"), target.resolve("share/notifier-template"));
        Path api = sources.resolve("bundles/ha-api/src/main/java");
        String artifact = "maven/org/systole/%1$s/" + version + "/%1$s-" + version + "-%2$s.jar";
        write(target.resolve(artifact.formatted("ha-api", "sources")), ApiArchives.jar(api));
        write(
                target.resolve(artifact.formatted("ha-api", "javadoc")),
                ApiArchives.javadoc(api, target.resolveSibling("javadoc")));
        write(
                target.resolve(artifact.formatted("testkit", "sources")),
                ApiArchives.jar(sources.resolve("testing/testkit/src/main/java")));
    }

    /** The preinst runs before the package's files exist, so it gets a copy of the script that it sources. */
    private static void control(Path control, Path sources) throws IOException {
        String findJava = Files.readString(sources.resolve("bin/find-java.sh"));
        for (String name : List.of("control", "preinst", "postinst", "prerm", "postrm", "triggers")) {
            String text = Files.readString(sources.resolve("deb/control").resolve(name));
            write(control.resolve(name), text.replace("\n. find-java.sh\n", "\n" + findJava));
        }
    }

    private static void template(Path page, Path directory) throws IOException {
        for (Map.Entry<String, String> file :
                PlugInTemplate.of(Files.readString(page)).entrySet()) {
            write(directory.resolve(file.getKey()), file.getValue());
        }
    }

    /** Every command there is, by name. */
    static List<Syntax> commands() {
        List<Syntax> all = new ArrayList<>();
        Commands.all().forEach(c -> all.add(c.syntax().withOutput()));
        all.add(CrmShadow.SYNTAX);
        return all;
    }

    private static void share(Path share, String version, String date) throws IOException {
        for (Syntax command : commands()) {
            write(share.resolve("man/man8/" + command.program() + ".8"), ManualPage.of(command, version, date));
        }
        write(share.resolve("bash-completion/completions/systole"), BashCompletion.of(commands()));
        write(share.resolve("zsh/site-functions/_systole"), ZshCompletion.of(commands()));
    }

    /** Of the commands only {@code systole} is on everybody's PATH: the others' names may be Pacemaker's. */
    private static void system(Path system, Path sources, String version, String date) throws IOException {
        Syntax systole = commands().stream()
                .filter(c -> c.program().equals("systole"))
                .findFirst()
                .orElseThrow();
        Path ours = system.resolve("usr/share");
        write(ours.resolve("man/man8/systole.8.gz"), Gzip.of(ManualPage.of(systole, version, date)));
        write(ours.resolve("bash-completion/completions/systole"), BashCompletion.of(commands()));
        write(ours.resolve("zsh/vendor-completions/_systole"), ZshCompletion.of(commands()));
        write(ours.resolve("doc/systole/changelog.gz"), Gzip.of(PackageTexts.changelog(version, date)));
        write(
                ours.resolve("doc/systole/copyright"),
                PackageTexts.copyright(Files.readString(sources.resolve("NOTICE"))));
        for (String unit : List.of("systole.service", "systole-witness@.service")) {
            write(
                    system.resolveSibling(unit),
                    PackageTexts.unit(Files.readString(sources.resolve("distribution/src/etc/" + unit))));
        }
        write(
                system.resolve("usr/lib/tmpfiles.d/systole.conf"),
                Files.readString(sources.resolve("distribution/src/package/tmpfiles.conf")));
        for (String service : List.of("systole.xml", "systole-management.xml")) {
            write(
                    system.resolve("usr/lib/firewalld/services").resolve(service),
                    Files.readString(sources.resolve("distribution/src/etc/firewalld/" + service)));
        }
    }

    private static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    private static void write(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }
}
