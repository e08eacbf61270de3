package org.systole.itests.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Operates the console by its visible labels. While a dialog is open, only that is searched. */
public record ConsoleUser(Browser browser) {
    private static final String SCOPE = """
            const scope = document.querySelector('dialog[open]') ?? document.body;
            const find = (selector, text) => [...scope.querySelectorAll(selector)].find((e) =>
                e.checkVisibility() && [e.firstChild?.textContent, e.ariaLabel].includes(text));
            """;

    public ConsoleUser click(String label) {
        return until("const e = find('button:enabled, a', `" + label + "`); e?.click(); return Boolean(e)");
    }

    public ConsoleUser fill(String label, String value) {
        return until("const e = find('label', `%1$s`)?.control; if (e) e.value = `%2$s`; return e?.value === `%2$s`"
                .formatted(label, value));
    }

    public ConsoleUser search(String text) {
        return until("const e = scope.querySelector('#screen [type=search]'); if (!e) return false; e.value = `" + text
                + "`; return e.dispatchEvent(new Event('input'))");
    }

    public ConsoleUser sees(String text) {
        return until("return scope.innerText.includes(`" + text + "`)");
    }

    public ConsoleUser cannotClick(String label) {
        return until("return find('button', `" + label + "`)?.disabled");
    }

    public ConsoleUser execute() {
        return click("Execute").sees("Done.").click("Close");
    }

    public ConsoleUser logIn(String name, String password) {
        return click("Log in")
                .fill("User", name)
                .fill("Password", password)
                .click("Log in")
                .sees("Log out");
    }

    public String text() throws InterruptedException {
        return browser.ask(SCOPE + "return scope.innerText");
    }

    /** Saves a screenshot, and checks the page's width and accessibility. */
    public void inspect(String name, int width) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(Path.of("target/console"));
        browser.picture(directory.resolve(name + "-" + width + ".png"));
        try (InputStream axe = ConsoleUser.class.getResourceAsStream("/axe.min.js")) {
            if (browser.ask("return typeof axe").equals("undefined")) {
                browser.ask(new String(axe.readAllBytes(), StandardCharsets.UTF_8) + "; return 0");
            }
        }
        assertThat(browser.ask("""
                return (await axe.run()).violations.filter((v) => ['serious', 'critical'].includes(v.impact))
                    .map((v) => v.id + ' ' + v.nodes.map((n) => n.target))""")).as(name).isEmpty();
        assertThat(Integer.parseInt(browser.ask("return document.documentElement.scrollWidth")))
                .as(name)
                .isLessThanOrEqualTo(width);
    }

    private ConsoleUser until(String script) {
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(browser.ask(SCOPE + script))
                        .as("%s in: %s", script, text())
                        .isEqualTo("true"));
        return this;
    }
}
