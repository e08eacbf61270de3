package org.systole.agent.podman;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.systole.api.agent.ResourceAgent.Operation;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Status;
import org.systole.api.model.NodeId;
import org.systole.api.model.ResourceId;

class ContainerSettingsTest {
    private static ContainerSettings settings(String name, String value, Map<String, String> meta) {
        Map<String, String> parameters = new TreeMap<>(Map.of("image", "web:1"));
        parameters.put(name, value);
        return ContainerSettings.of(new Request(
                Operation.START,
                new ResourceId("web:1"),
                new NodeId("node1"),
                parameters,
                Duration.ofSeconds(1),
                0,
                false,
                meta));
    }

    @Test
    void splitsOptionsAndNamesInstancesAsTheScriptDoes() {
        assertThat(settings("run_opts", " -e A=\"b\n\tc\" ", Map.of())
                        .runCommand("web:1")
                        .words())
                .containsExactly("podman", "run", "-d", "--name=web-1", "--pull=never", "-e", "A=\"b", "c\"", "web:1");
    }

    @ParameterizedTest
    @CsvSource({
        "name, -x, not a valid container name",
        "image, --rm web, one image name",
        "run_opts, --name other, contains --name",
        "run_opts, --rm --name=other, contains --name",
        "reuse, maybe, use true or false"
    })
    void refusesInvalidValues(String name, String value, String reason) {
        ContainerSettings settings = settings(name, value, Map.of());

        assertThat(settings.refusal().or(settings::invalidFlag)).hasValueSatisfying(refusal -> {
            assertThat(refusal.status()).isEqualTo(Status.INVALID_PARAMETER);
            assertThat(refusal.reason()).contains(reason);
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--rm -v /srv:/data | true",
                "--volume=db:/data/:z | true",
                "--tmpfs /data | true",
                "--mount type=bind,src=/srv,dst=/data,ro | true",
                "--image-volume=ignore | true",
                "-v /data | false",
                "-v /data:/other | false",
                "-v /srv:/data2 | false",
                "-e DIR=/data | false"
            })
    void recognizesAMappedVolume(String options, boolean mapped) {
        assertThat(settings("run_opts", options, Map.of()).maps("/data")).isEqualTo(mapped);
    }

    @Test
    void instancesShareANameOnlyOnDifferentNodes() {
        assertThat(settings("name", "x", Map.of("globally_unique", "true", "clone_node_max", "1"))
                        .refusal())
                .isEmpty();
        assertThat(settings("name", "x", Map.of("globally_unique", "true", "clone_node_max", "2"))
                        .refusal())
                .isPresent();
    }

    @Test
    void aSecretVariableIsHiddenAmongAnyOtherOptions() {
        List<String> options = List.of("--rm", "-e A=1", "--env=B=", "-v /a:/b", "--restart=always", "-e C", "\n", "=");
        List<String> forms = List.of("-e ", "--env ", "--env=", "-e", "-e=");
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            String others = random.ints(random.nextInt(5), 0, options.size())
                    .mapToObj(options::get)
                    .collect(Collectors.joining(" "));
            String line = others + " " + forms.get(random.nextInt(forms.size())) + "DB_PASSWORD=x=y$zz " + others;
            ContainerSettings settings = settings("run_opts", line, Map.of());

            assertThat(settings.runCommand("web:1") + settings.mask(line))
                    .as("seed %d", seed)
                    .contains("DB_PASSWORD")
                    .doesNotContain("y$zz");
        }
    }

    @Test
    void everyParameterIsInTheReference() throws Exception {
        String reference = Files.readString(Path.of("../../docs/reference/agents.md"));

        assertThat(ContainerSettings.PARAMETERS)
                .allSatisfy(parameter -> assertThat(reference).contains("`" + parameter.name() + "`"));
    }
}
