package org.systole.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.systole.core.console.Console;

class AdministrationRoutesTest {
    private final List<String> calls = new ArrayList<>();
    private final AdministrationRoutes routes = new AdministrationRoutes((arguments, input) -> {
        calls.add(String.join(" ", arguments) + " < " + input.strip());
        return new Console.Reply(4, "", "Permission denied\n");
    });

    @Test
    void passesSecretsOnStandardInputAndPreviewsByDefault() {
        routes.answer("/api/batch", Map.of("text", "stonith update a password=x"));
        routes.answer(
                "/api/user", Map.of("action", "add", "name", "ola", "role", "viewer", "password", "y", "run", "yes"));

        assertThat(calls)
                .containsExactly(
                        "systole batch --dry-run < stonith update a password=x", "systole user add ola viewer < y");
    }

    @Test
    void refusesOptionsAndOtherCommands() {
        assertThatThrownBy(() -> routes.answer("/api/agent", Map.of("agent", "--cleanup")))
                .hasMessageContaining("not a valid agent");
        assertThatThrownBy(() -> routes.answer("/api/definition", Map.of("type", "drain", "id", "a")))
                .hasMessageContaining("not a valid type");
        assertThat(calls).isEmpty();
    }

    @Test
    void aRollbackIsPreviewedAndTakesNoOptionAsItsName() {
        routes.answer("/api/plugin-rollback", Map.of("name", "demo"));

        assertThatThrownBy(() -> routes.answer("/api/plugin-rollback", Map.of("name", "--yes")))
                .hasMessageContaining("not a valid name");
        assertThat(calls).containsExactly("systole plugin rollback demo --dry-run < ");
    }

    @Test
    void reportsWhyAQueryFailed() {
        assertThatThrownBy(() -> routes.answer("/api/users", Map.of())).hasMessage("Permission denied");
    }
}
