package org.systole.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.systole.testbed.Bed;

/**
 * Operates the console by its visible labels. While a dialog is open, only that is searched. Every step fails if the
 * page has thrown an exception or violated its Content Security Policy.
 */
public record ConsoleUser(Browser browser) implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Path PICTURES = Path.of("target/console");
    private static final String RECORD_ERRORS = "window.errors = [];"
            + " addEventListener('error', (e) => errors.push(e.error?.stack ?? e.message));"
            + " addEventListener('unhandledrejection', (e) => errors.push(e.reason?.stack));"
            + " addEventListener('securitypolicyviolation', (e) => errors.push(e.violatedDirective));";
    private static final String SCOPE = """
            const scope = document.querySelector('dialog[open]') ?? document.body;
            const names = (e) => [(e.querySelector('strong') ?? e).textContent.replace('(required)', '').trim(),
                e.ariaLabel];
            const find = (selector, text) =>
                [...scope.querySelectorAll(selector)].find((e) => e.checkVisibility() && names(e).includes(text));
            const control = (label) => find('label', label)?.control ?? find('input, select, textarea', label);
            """;

    /** A browser on the bed's client, which knows the nodes by name. */
    public static ConsoleUser onClient(Path directory, Bed bed) throws IOException, InterruptedException {
        Map<String, String> names = new TreeMap<>();
        bed.nodes().forEach(node -> names.put(node, bed.addresses().node(bed.number(node))));
        return of(Browser.start(Files.createDirectories(directory), bed::onClient, names));
    }

    /** A browser that reaches only this machine's loopback address. */
    public static ConsoleUser onLoopback(Path directory) throws IOException, InterruptedException {
        return of(Browser.start(
                directory,
                command -> Stream.concat(
                                command.stream(), Stream.of("--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"))
                        .toList(),
                Map.of()));
    }

    /** Takes over a browser that has just been started. */
    public static ConsoleUser of(Browser browser) throws InterruptedException {
        browser.call("Page.enable", "{}");
        browser.call("Page.addScriptToEvaluateOnNewDocument", "{\"source\":\"" + RECORD_ERRORS + "\"}");
        browser.look(1280, 900, false);
        return new ConsoleUser(browser);
    }

    /** The console's port opens some seconds after the node has joined. */
    public ConsoleUser open(String url) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(() -> {
                    boolean loaded = browser.ask("return location.href.startsWith('" + url + "')")
                            .equals("true");
                    if (!loaded) {
                        browser.open(url);
                    }
                    return loaded;
                });
        return sees("Connected to");
    }

    public ConsoleUser reload() throws InterruptedException {
        browser.ask("window.isOld = true; location.reload(); return 0");
        return until("return !window.isOld").sees("Connected to");
    }

    public ConsoleUser click(String label) {
        return until("const e = find('button:enabled:not([aria-disabled=true]), a, summary', `" + label + "`);"
                + " e?.click(); return Boolean(e)");
    }

    /** Shows a screen, and waits until the previous one is gone. */
    public ConsoleUser goTo(String screen) {
        return click(screen).until("return find('#screens a', `" + screen + "`).ariaCurrent === 'page'");
    }

    /** The value of a select is that of its option, or the option's text. */
    public ConsoleUser fill(String label, String value) {
        return until("""
                const e = control(`%1$s`);
                if (!e) return false;
                const value = [...e.options ?? []].find((option) => option.text === `%2$s`)?.value ?? `%2$s`;
                e.value = value;
                return e.value === value && e.dispatchEvent(new Event('input', { bubbles: true }))
                """.formatted(label, value));
    }

    /** Replaces a part of a field's text. */
    public ConsoleUser replace(String label, String part, String replacement) {
        return until("""
                const e = control(`%1$s`);
                if (!e?.value.includes(`%2$s`)) return false;
                e.value = e.value.replace(`%2$s`, `%3$s`);
                return e.dispatchEvent(new Event('input', { bubbles: true }))
                """.formatted(label, part, replacement));
    }

    public ConsoleUser hasValue(String label, String value) {
        return until("return control(`" + label + "`)?.value === `" + value + "`");
    }

    public ConsoleUser hasPart(String label, String part) {
        return until("return control(`" + label + "`)?.value.includes(`" + part + "`)");
    }

    public ConsoleUser seesErrorBeside(String label, String text) {
        return until("const e = control(`" + label + "`); return e?.ariaInvalid === 'true'"
                + " && document.getElementById(e.getAttribute('aria-describedby')).innerText.includes(`" + text + "`)");
    }

    public ConsoleUser sees(String text) {
        return until("return scope.innerText.includes(`" + text + "`)");
    }

    public ConsoleUser noLongerSees(String text) {
        return until("return !scope.innerText.includes(`" + text + "`) && !scope.innerText.includes('Loading…')");
    }

    public ConsoleUser cannotClick(String label) {
        return until("return find('button', `" + label + "`)?.disabled");
    }

    public ConsoleUser execute() {
        return execute("Execute");
    }

    public ConsoleUser execute(String button) {
        return click(button).sees("Done.").click("Close");
    }

    public ConsoleUser closeDialog() {
        return click("Close the dialog");
    }

    public ConsoleUser logIn(String name, String password) {
        return click("Log in").enter(name, password).sees("Log out");
    }

    /** Fills the login dialog, which is open. */
    public ConsoleUser enter(String name, String password) {
        return fill("User", name).fill("Password", password).click("Log in");
    }

    public String text() throws InterruptedException {
        return browser.ask(SCOPE + "return scope.innerText");
    }

    /** The text of each element that matches, with single spaces. */
    public List<String> texts(String selector) throws InterruptedException {
        return browser.ask("return [...document.querySelectorAll(`" + selector
                        + "`)].map((e) => e.innerText.replaceAll(/\\s+/g, ' ').trim()).join('\\n')")
                .lines()
                .toList();
    }

    /** Saves screenshots on a light desk and a dark phone, and checks the page's width and accessibility. */
    public ConsoleUser inspect(String name) throws IOException, InterruptedException {
        noLongerSees("Loading…");
        try (InputStream axe = ConsoleUser.class.getResourceAsStream("/axe.min.js")) {
            if (browser.ask("return typeof axe").equals("undefined")) {
                browser.ask(new String(axe.readAllBytes(), StandardCharsets.UTF_8) + "; return 0");
            }
        }
        for (int width : List.of(390, 1280)) {
            browser.look(width, 900, width < 600);
            browser.picture(Files.createDirectories(PICTURES).resolve(name + "-" + width + ".png"));
            assertThat(browser.ask("""
                    const { passes, violations } = await axe.run();
                    return passes.length < 10 ? 'not checked' : violations
                        .filter((v) => ['serious', 'critical'].includes(v.impact))
                        .map((v) => v.id + ' ' + v.nodes.map((n) => n.target))""")).as("%s at %d", name, width).isEmpty();
            assertThat(browser.ask(SCOPE + """
                    return [document.documentElement, ...scope.querySelectorAll('button, .button')]
                        .filter((e) => e.getBoundingClientRect().left + e.scrollWidth > innerWidth + 1)
                        .map((e) => e.tagName + ' ' + e.textContent.slice(0, 30))"""))
                    .as("beyond the edge of %s at %d", name, width)
                    .isEmpty();
        }
        return this;
    }

    /** Waits until the script returns true. While the page is being replaced, it cannot be asked. */
    public ConsoleUser until(String script) {
        String checked = "if (errors.length) return 'error: ' + errors;" + SCOPE + script;
        await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> {
                    String answer = browser.ask(checked);
                    if (answer.startsWith("error: ")) {
                        throw new IllegalArgumentException("The page has failed with an " + answer);
                    }
                    if (!answer.equals("true")) {
                        throw new AssertionError(script + " is " + answer + " in: " + text());
                    }
                });
        return this;
    }

    @Override
    public void close() {
        browser.close();
    }
}
