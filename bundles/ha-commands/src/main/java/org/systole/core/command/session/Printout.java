package org.systole.core.command.session;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.systole.cib.Element;
import org.systole.core.command.ExitCode;
import org.systole.core.command.words.Parsed;
import org.systole.core.command.words.UsageError;
import org.systole.core.request.Caller;

/**
 * A terminal that keeps what a command prints, to give it at the end in the form and to the place that
 * {@code --output-as} and {@code --output-to} name. Standard error goes on at once.
 */
public final class Printout implements Terminal {
    private static final List<String> FORMATS = List.of("text", "xml", "json");

    private final Terminal terminal;
    private final String format;
    private final String file;
    private final StringBuilder text = new StringBuilder();
    private final StringBuilder errors = new StringBuilder();
    private final List<Element> elements = new ArrayList<>();

    private final Map<String, Object> data = new LinkedHashMap<>();
    private final Set<Confirmation> confirmations = EnumSet.noneOf(Confirmation.class);

    private Printout(Terminal terminal, String format, String file) {
        this.terminal = terminal;
        this.format = format;
        this.file = file;
    }

    /** Whether the words ask for anything but text on the standard output. */
    public static boolean wanted(Parsed words) {
        return !words.value("output-as").orElse("text").equals("text")
                || !words.value("output-to").orElse("-").equals("-");
    }

    /** The form the words ask for. */
    public static Printout of(Terminal terminal, Parsed words) throws UsageError {
        String format = words.value("output-as").orElse("text");
        if (!FORMATS.contains(format)) {
            throw new UsageError("unknown output format '" + format + "'; use text, xml or json");
        }
        return new Printout(terminal, format, words.value("output-to").orElse("-"));
    }

    /** Whether a document is wanted; elements are then of use, and text is not read by anybody. */
    boolean structured() {
        return !format.equals("text");
    }

    /** Sets a member of {@code data} in the JSON output. */
    public void data(String name, Object value) {
        data.put(name, value);
    }

    void add(Confirmation reason) {
        confirmations.add(reason);
        data("confirm", confirmations.stream().map(Confirmation::word).toList());
    }

    public List<String> lines() {
        return text.toString().lines().toList();
    }

    void add(Element element) {
        elements.add(element);
    }

    /** Prints all of it, now that the command has ended so. */
    public void end(List<String> line, ExitCode code) throws Refusal {
        ResultDocument document = new ResultDocument(
                line.isEmpty() ? "" : Masking.line(line), elements, text.toString(), code, errors.toString());
        String content = switch (format) {
            case "xml" -> document.xml();
            case "json" -> document.json(data);
            default -> text.toString();
        };
        if (file.equals("-")) {
            terminal.out(content);
        } else {
            Texts.write(terminal, file, content);
        }
    }

    @Override
    public Caller caller() {
        return terminal.caller();
    }

    @Override
    public String way() {
        return terminal.way();
    }

    @Override
    public String from() {
        return terminal.from();
    }

    @Override
    public void out(String more) {
        text.append(more);
    }

    @Override
    public void err(String more) {
        errors.append(more);
        terminal.err(more);
    }

    @Override
    public void remark(String more) {
        terminal.remark(more);
    }

    @Override
    public byte[] read(String path) throws IOException {
        return terminal.read(path);
    }

    @Override
    public byte[] read(String path, Duration limit) throws IOException {
        return terminal.read(path, limit);
    }

    @Override
    public Input open(String path) throws IOException {
        return terminal.open(path);
    }

    @Override
    public boolean isConnected() {
        return terminal.isConnected();
    }

    @Override
    public void write(String path, byte[] content) throws IOException {
        terminal.write(path, content);
    }

    @Override
    public String place(String path) {
        return terminal.place(path);
    }

    @Override
    public void again(long millis) {
        terminal.again(millis);
    }
}
