package org.systole.itests.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.systole.itests.page.Page;
import org.systole.itests.page.Shell;

/** The recipes for libraries and settings of docs/how-to/plugins.md, built by plain Maven and run in a node. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class PluginLibrariesIT {
    private static final Page PAGE = Page.of("how-to/plugins.md");

    /** Jakarta JSON finds Johnzon only through {@code ServiceLoader} and the context class loader. */
    private static final String JSON_PROVIDER = """
            <dependency>
              <groupId>jakarta.json</groupId><artifactId>jakarta.json-api</artifactId><version>2.1.3</version>
            </dependency>
            <dependency>
              <groupId>org.apache.johnzon</groupId><artifactId>johnzon-core</artifactId><version>2.2.0</version>
              <scope>runtime</scope>
            </dependency>
            """;

    @TempDir
    Path work;

    private NodeUnderTest node;
    private Shell shell;
    private String database;

    /** The first block in this language below a heading of the page. */
    private static String recipe(String heading, String language) {
        Matcher block = Pattern.compile("(?s)# " + heading + "\n.*?```" + language + "\n(.*?)```")
                .matcher(PAGE.text());
        assertThat(block.find()).as("a block of %s below %s", language, heading).isTrue();
        return block.group(1);
    }

    @BeforeEach
    void startANodeWithAnAlertForTheDatabase() throws Exception {
        database = "jdbc:h2:" + work.resolve("journal");
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement()) {
            statement.execute("create table events (message varchar, details varchar)");
        }
        node = new NodeUnderTest(work);
        node.configuration("");
        Files.writeString(node.base().resolve("management.conf"), "jmx.port=0\njolokia.port=0\nconsole.port=0\n");
        node.start();
        shell = node.shell(
                Files.createDirectories(work.resolve("project")),
                Map.of(
                        "/opt/systole", Shipped.home().toString(),
                        "/var/lib/systole", node.base().toString()));
        Path local =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        shell.write(
                "settings.xml",
                "<settings><mirrors><mirror><id>here</id><mirrorOf>*,!systole</mirrorOf><url>" + local.toUri()
                        + "</url></mirror></mirrors></settings>\n");
        shell.write(
                ".mvn/maven.config", "-B\n-s\nsettings.xml\n-Dmaven.repo.local=" + work.resolve("repository") + "\n");
        shell.write("src/main/java/org/example/JournalNotifier.java", recipe("Use libraries", "java"));
        node.awaitPrinted("n1 is online");
    }

    @AfterEach
    void end() throws InterruptedException {
        if (node != null) {
            node.kill();
        }
    }

    private static String pomWith(String dependencies) {
        return PAGE.files().get("pom.xml").replace("</dependencies>", dependencies + "</dependencies>");
    }

    /** A notifier that needs the provider during its activation. */
    private void component(String name, String attributes, String members) throws IOException {
        String source = """
                package org.example;
                import org.osgi.service.component.annotations.*;
                import org.systole.api.notify.Notifier;
                @Component(%2$s property = Notifier.TYPE + "=%1$s")
                public final class %1$s implements Notifier {
                    private final Object provider = jakarta.json.spi.JsonProvider.provider();
                    %3$s
                    public java.util.List<org.systole.api.agent.ResourceAgent.Parameter> parameters() {
                        return java.util.List.of();
                    }
                    public Delivery deliver(Request request) { return new Delivery.Delivered(); }
                }
                """;
        shell.write("src/main/java/org/example/" + name + ".java", source.formatted(name, attributes, members));
    }

    private void awaitInspection(String... patterns) {
        await().atMost(NodeUnderTest.SOON).untilAsserted(() -> {
            String text = shell.ask("systole plugin inspect example-plugins").text();
            for (String pattern : patterns) {
                assertThat(text).containsPattern(pattern).doesNotContain("hunter2", "ManagedService");
            }
        });
    }

    /** The filter keeps real events out of the database, which only one process can open at a time. */
    private void createAlert() throws IOException, InterruptedException {
        shell.type("cibadmin -C -o alerts -X '<alert id=\"db\" path=\"journal\"><select><select_fencing/></select>"
                + "<recipient id=\"db-r\" value=\"" + database + "\"/></alert>'");
    }

    private void aTestMessageIsStoredAsRow(int number) throws IOException, InterruptedException, SQLException {
        assertThat(shell.type("systole notify test db").text()).contains("delivered");
        try (Connection connection = DriverManager.getConnection(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select count(*), max(message), max(details) from events")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isEqualTo(number);
            assertThat(rows.getString(2)).startsWith("This is a test message");
            assertThat(rows.getString(3)).isEqualTo("{\"test\":\"yes\"}");
        }
    }

    @Test
    void embeddedLibrariesWorkWithoutSettingsAndAfterAnUpdate() throws Exception {
        shell.write("pom.xml", pomWith(recipe("Use libraries", "xml") + JSON_PROVIDER));
        component("WebhookNotifier", "", recipe("Read site settings", "java"));
        component("Late", "configurationPolicy = ConfigurationPolicy.REQUIRE,", "");
        component("Lonely", "", "@Reference(target = \"(site=a)\") java.util.concurrent.Executor executor;");
        shell.type(PAGE.commands().get(0));
        awaitInspection(
                "WebhookNotifier +active",
                "Late +unsatisfied +waits for its settings in deploy/org.example.Late.cfg",
                "Lonely +unsatisfied +waits for the service java.util.concurrent.Executor \\(site=a\\)",
                "retries +1 +default",
                "org.systole.api.notify +\\S+ +org.systole.ha-api",
                "Notifier +notifier journal",
                "lib/h2-");
        createAlert();
        aTestMessageIsStoredAsRow(1);
        awaitInspection("notifier +journal +deliver +1 +0 +0 +0 ");

        node.drop(
                Files.writeString(work.resolve("settings"), recipe("Read site settings", "properties")),
                "org.example.WebhookNotifier.cfg");
        node.drop(Files.writeString(work.resolve("settings"), "password = hunter2\n"), "org.example.Late.cfg");
        awaitInspection("retries +3 +configured", "Late +active", "password +\\*\\*\\* +configured");

        // DriverManager has done its only search by now, and the update has a new class loader.
        shell.type("touch /var/lib/systole/deploy/example-plugins.jar");
        node.awaitPrinted("Updated example-plugins 1.0.0");
        aTestMessageIsStoredAsRow(2);
        assertThat(node.printed()).doesNotContain("SY-1830");
    }

    @Test
    void aLibraryIsSharedAsABundle() throws Exception {
        String dependencies = recipe("Use libraries", "xml").replaceFirst("</version>", "$0<scope>provided</scope>");
        String imports = recipe("Share a library between plug-ins", "properties");
        shell.write("pom.xml", pomWith(dependencies).replaceFirst("Import-Package: .*\n", imports));
        shell.type(PAGE.commands().get(0));
        awaitInspection("unresolved .* it needs the package com.google.gson");

        node.drop(Path.of("target/third-party/gson.jar"), "gson.jar");

        awaitInspection("com.google.gson +2.15.0 +com.google.gson 2.15.0");
        createAlert();
        aTestMessageIsStoredAsRow(1);
    }
}
