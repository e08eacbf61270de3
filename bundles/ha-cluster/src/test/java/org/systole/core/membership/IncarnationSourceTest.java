package org.systole.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of a node's disk in another machine must not pass for a reboot, which would prove the original off. */
class IncarnationSourceTest {
    private static final String DMI = "class/dmi/id/product_uuid";

    @TempDir
    private Path directory;

    private String uuidOn(String machine) throws IOException {
        return new IncarnationSource(directory.resolve("var"), Path.of("/proc"), directory.resolve(machine))
                .next()
                .uuid();
    }

    private void firmware(String machine, String file, String id) throws IOException {
        Path path = directory.resolve(machine).resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, id);
    }

    @ParameterizedTest
    @ValueSource(strings = {DMI, "firmware/devicetree/base/serial-number", "firmware/devicetree/base/vm,uuid"})
    void aDiskInAnotherMachineGetsANewUuidOnce(String file) throws IOException {
        firmware("original", file, "4c4c4544-0001\n");
        firmware("copy", file, "4c4c4544-0002\n");
        String original = uuidOn("original");
        assertThat(uuidOn("original")).isEqualTo(original);

        String copy = uuidOn("copy");

        assertThat(copy).isNotEqualTo(original).isEqualTo(uuidOn("copy"));
    }

    private MachineToken tokenOn(String machine, String var) throws IOException {
        IncarnationSource source =
                new IncarnationSource(directory.resolve(var), Path.of("/proc"), directory.resolve(machine));
        source.deriveFromMachine();
        return source.token(source.next(), directory.resolve(machine + "-run"));
    }

    @Test
    void theTokenBelongsToTheMachineAndNotToItsDisk() throws IOException {
        firmware("original", DMI, "4c4c4544-0001\n");
        firmware("copy", DMI, "4c4c4544-0002\n");
        MachineToken token = tokenOn("original", "var");

        assertThat(tokenOn("original", "empty").secret()).isEqualTo(token.secret());
        assertThat(tokenOn("copy", "empty-too").bootSecret()).isNotEqualTo(token.bootSecret());
        assertThat(tokenOn("copy", "var").secret()).isNotEqualTo(token.secret());
    }

    @Test
    void theBootSecretOutlastsTheLossOfEitherDirectory() throws IOException {
        String secret = tokenOn("original", "var").bootSecret();
        assertThat(tokenOn("original", "empty").bootSecret()).isEqualTo(secret);

        Files.move(directory.resolve("original-run"), directory.resolve("lost"));
        assertThat(tokenOn("original", "var").bootSecret()).isEqualTo(secret);
    }

    @Test
    void theTokenOutlastsANewNetworkCard() throws IOException {
        firmware("original", DMI, "4c4c4544-0001\n");
        MachineToken token = tokenOn("original", "var");
        firmware("original", "class/net/eth0/type", "1");
        firmware("original", "class/net/eth0/address", "02:00:00:00:00:01");

        assertThat(tokenOn("original", "var")).isEqualTo(token);
        assertThat(tokenOn("original", "empty").secret()).isNotEqualTo(token.secret());
    }

    @Test
    void aDirectoryWithoutARecordedMachineKeepsItsUuid() throws IOException {
        String before = uuidOn("no-firmware");
        Files.delete(directory.resolve("var/node-machine"));
        firmware("original", DMI, "4c4c4544-0001\n");

        assertThat(uuidOn("original")).isEqualTo(before);
    }

    @Test
    void aMachineWithoutAnIdIsNotTheOneThatHadOne() throws IOException {
        firmware("original", DMI, "4c4c4544-0001\n");
        String original = uuidOn("original");

        assertThat(uuidOn("no-firmware")).isNotEqualTo(original).isEqualTo(uuidOn("no-firmware"));
    }

    @Test
    void caseAndTerminatorsDoNotMatter() throws IOException {
        firmware("old-kernel", DMI, "4C4C4544-0001\0");
        firmware("new-kernel", DMI, "4c4c4544-0001\n");

        assertThat(uuidOn("old-kernel")).isEqualTo(uuidOn("new-kernel"));
    }
}
