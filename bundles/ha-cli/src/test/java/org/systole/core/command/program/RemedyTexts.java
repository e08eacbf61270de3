package org.systole.core.command.program;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Finds the texts that may tell a user to run a command. A value that is computed at run time reads {@code VALUE}. */
final class RemedyTexts {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```(\\w*)\\n(.*?)^ *```$");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern SCRIPT_STRING = Pattern.compile("`[^`]*`|\"[^\"\\n]*\"");

    /** @param isCode whether it is only shell code; otherwise a sentence may continue after the command */
    record Text(String file, String content, boolean isCode) {}

    private RemedyTexts() {}

    /** The string expressions of the product's Java sources. */
    static List<Text> ofSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path file : files("(bundles/[^/]+|launcher)/src/main/.*\\.java", "bundles", "launcher")) {
            if (Pattern.compile("\"[^\"\\n]*(systole|crm|_admin|cib|attrd|corosync)|\"\"\"")
                    .matcher(Files.readString(file))
                    .find()) {
                sources.add(file);
            }
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<Text> texts = new ArrayList<>();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                unit.accept(
                        new StringCollector(name(Path.of(unit.getSourceFile().toUri()))), texts);
            }
        }
        return texts;
    }

    private static final class StringCollector extends TreeScanner<Void, List<Text>> {
        private final String file;

        StringCollector(String file) {
            this.file = file;
        }

        @Override
        public Void visitLiteral(LiteralTree literal, List<Text> texts) {
            texts.add(new Text(file, joined(literal, texts), false));
            return null;
        }

        @Override
        public Void visitBinary(BinaryTree binary, List<Text> texts) {
            if (binary.getKind() != Tree.Kind.PLUS) {
                return super.visitBinary(binary, texts);
            }
            texts.add(new Text(file, joined(binary, texts), false));
            return null;
        }

        private String joined(Tree tree, List<Text> texts) {
            if (tree instanceof BinaryTree binary && binary.getKind() == Tree.Kind.PLUS) {
                return joined(binary.getLeftOperand(), texts) + joined(binary.getRightOperand(), texts);
            }
            if (tree instanceof LiteralTree literal) {
                return String.valueOf(literal.getValue()).replaceAll("\\{}|%s|\\$1", "VALUE");
            }
            scan(tree, texts);
            return "VALUE";
        }
    }

    /** The strings of the console's scripts, and its HTML. */
    static List<Text> ofConsole() throws IOException {
        List<Text> texts = new ArrayList<>();
        for (Path file : files(".*/src/main/.*\\.(js|html)", "bundles/web-console")) {
            String content = Files.readString(file).replaceAll("(?m)^\\s*(//|/?\\*).*", "");
            (file.toString().endsWith(".html")
                            ? content.lines()
                            : SCRIPT_STRING.matcher(content).results().map(string -> string.group()))
                    .forEach(text -> texts.add(new Text(name(file), text.replaceAll("\\$\\{.*?}", "VALUE"), false)));
        }
        return texts;
    }

    /** The inline code and the shell blocks of the how-to pages, and of the pages that list remedies. */
    static List<Text> ofPages() throws IOException {
        List<Text> texts = new ArrayList<>();
        for (Path file : files("docs/(how-to/.*|reference/(problems|messages))\\.md", "docs")) {
            String page = Files.readString(file);
            BLOCK.matcher(page)
                    .results()
                    .filter(block -> block.group(1).matches("|sh"))
                    .flatMap(block -> block.group(2).replace("\\\n", " ").lines())
                    .forEach(line -> texts.add(new Text(name(file), line.replaceFirst("(^| )#( .*)?$", ""), true)));
            INLINE_CODE
                    .matcher(BLOCK.matcher(page).replaceAll(""))
                    .results()
                    .forEach(
                            code -> texts.add(new Text(name(file), code.group(1).replace('\n', ' '), true)));
        }
        return texts;
    }

    private static List<Path> files(String pattern, String... directories) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String directory : directories) {
            try (Stream<Path> all = Files.walk(ROOT.resolve(directory))) {
                all.filter(file -> name(file).matches(pattern)).sorted().forEach(files::add);
            }
        }
        return files;
    }

    private static String name(Path file) {
        return ROOT.relativize(file).toString();
    }
}
