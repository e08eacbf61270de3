package runner;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Runs javac once for each argument file. In one JVM, Error Prone is loaded and compiled only once. */
final class JavacBatch {
    private JavacBatch() {}

    public static void main(String[] argumentFiles) {
        System.exit(Stream.of(argumentFiles).parallel().mapToInt(JavacBatch::compile).max().orElse(0));
    }

    private static int compile(String argumentFile) {
        StringWriter messages = new StringWriter();
        PrintWriter writer = new PrintWriter(messages);
        int code = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, "@" + argumentFile);
        System.err.print(messages);
        return code;
    }
}
