package org.systole.core.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.systole.api.agent.ResourceAgent;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.api.fencing.FencingDriver;
import org.systole.api.notify.Notifier;
import org.systole.core.registry.Offers;
import org.systole.support.SecretNames;

/** Declared names stay for the life of the process, so each test has its own. */
class DeclaredSecretsTest {
    @TempDir
    private Path base;

    private final Offers<ResourceAgent> agents = new Offers<>("agent", ResourceAgent.TYPE);
    private final Offers<Notifier> notifiers = new Offers<>("notifier", Notifier.TYPE);
    private final DeclaredSecrets secrets =
            new DeclaredSecrets(agents, new Offers<>("driver", FencingDriver.TYPE), notifiers);
    private final AtomicInteger changes = new AtomicInteger();

    private record Agent(Supplier<List<Parameter>> declared) implements ResourceAgent {
        @Override
        public Metadata metadata() {
            return new Metadata("", declared.get(), Map.of());
        }

        @Override
        public Result run(ResourceAgent.Request request) {
            return Result.ok();
        }
    }

    private record Bell(List<Parameter> parameters) implements Notifier {
        @Override
        public Delivery deliver(Notifier.Request request) {
            return new Delivery.Delivered();
        }
    }

    private static List<Parameter> secret(String... names) {
        return Stream.concat(
                        Stream.of(Parameter.required("ordinary", "")),
                        Stream.of(names).map(name -> Parameter.requiredSecret(name, "")))
                .toList();
    }

    @AfterEach
    void close() {
        secrets.close();
    }

    @Test
    void namesOfAgentsAndNotifiersArePublishedAndStored() {
        agents.add(new Agent(() -> secret("db_pin", "password", "two words")), Map.of(ResourceAgent.TYPE, "ocf:a:b"));
        secrets.start(base, changes::incrementAndGet);
        Bell bell = new Bell(secret("bell_key"));
        notifiers.add(bell, Map.of(Notifier.TYPE, "bell"));

        await().until(() -> new SecretNamesFile(base).read().equals(List.of("bell_key", "db_pin")));
        notifiers.remove(bell);

        assertThat(secrets.words()).containsExactly("systole:secret:bell_key", "systole:secret:db_pin");
        assertThat(List.of("bell_key", "db_pin", "ordinary"))
                .filteredOn(SecretNames::isSecret)
                .containsExactly("bell_key", "db_pin");
        assertThat(changes).hasPositiveValue();
    }

    @Test
    void aNameThatArrivesJustBeforeTheShutdownIsStored() {
        AtomicBoolean closing = new AtomicBoolean();
        secrets.start(base, () -> {
            changes.incrementAndGet();
            await().until(closing::get);
        });
        notifiers.add(new Bell(secret("late_key")), Map.of(Notifier.TYPE, "bell"));
        await().until(() -> changes.get() > 0);

        closing.set(true);
        secrets.close();

        assertThat(new SecretNamesFile(base).read()).containsExactly("late_key");
    }

    @Test
    void storedNamesApplyWithoutTheirPlugIn() throws IOException {
        Files.writeString(Files.createDirectories(base.resolve("var")).resolve("secret-names"), "old_key\n\n\0\0");

        secrets.start(base, changes::incrementAndGet);

        assertThat(secrets.words()).containsExactly("systole:secret:old_key");
        assertThat(SecretNames.isSecret("old_key")).isTrue();
    }

    @Test
    void aPlugInThatHangsOrThrowsHidesNoOther() {
        CompletableFuture<List<Parameter>> hanging = new CompletableFuture<>();
        agents.add(new Agent(hanging::join), Map.of(ResourceAgent.TYPE, "ocf:a:hangs"));
        agents.add(new Agent(() -> null), Map.of(ResourceAgent.TYPE, "ocf:b:throws"));
        agents.add(new Agent(() -> secret("good_key")), Map.of(ResourceAgent.TYPE, "ocf:c:good"));
        agents.add(
                new Agent(() -> secret("script_key")),
                Map.of(ResourceAgent.TYPE, "ocf:a:script", ResourceAgent.SOURCE, "/a/script"));

        secrets.start(base, changes::incrementAndGet);

        await().until(() -> new SecretNamesFile(base).read().equals(List.of("good_key")));
        hanging.complete(List.of());
    }
}
