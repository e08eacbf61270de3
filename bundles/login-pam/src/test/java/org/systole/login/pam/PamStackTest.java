package org.systole.login.pam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PamStackTest {
    @TempDir
    private Path root;

    @TempDir
    private Path copy;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), text);
    }

    private PamStack read() throws IOException {
        return PamStack.read(root, "systole");
    }

    @Test
    void theCopyHasEachAccountRuleInItsPlaceButNoLockoutModule() throws IOException {
        write("etc/pam.d/systole", "auth include shared\nAccount substack shared # comment\n@include vendor\n");
        write("etc/pam.d/shared", """
                auth required pam_faillock.so preauth
                account [success=1 default=ignore] pam_unix.so
                account required \\
                    /lib64/security/pam_faillock.so
                session include absent
                """);
        write("usr/lib/pam.d/vendor", "-account required pam_tally2.so\n@include systole\n");

        assertThat(read().problem()).isEmpty();
        assertThat(read().clearsFailures()).isTrue();
        read().writeWithoutLockoutModules(copy);

        assertThat(Files.readAllLines(copy.resolve("systole")))
                .containsExactly("Account substack " + copy + "/Included1", "@include " + copy + "/Included2");
        assertThat(Files.readString(copy.resolve("Included1")))
                .isEqualToNormalizingWhitespace(
                        "account [success=1 default=ignore] pam_unix.so\naccount required pam_permit.so");
        assertThat(Files.readAllLines(copy.resolve("Included2")))
                .containsExactly("-account required pam_permit.so", "@include " + copy + "/systole");
    }

    @Test
    void onlyAnAccountRuleClearsFailures() throws IOException {
        write("etc/pam.d/systole", "auth required pam_faillock.so\n#account required pam_faillock.so\n");
        assertThat(read().clearsFailures()).isFalse();

        write("etc/pam.d/other", "account required pam_faillock.so\n@include absent\n");
        assertThat(read().clearsFailures()).as("the rules for a missing step").isTrue();
        assertThat(read().problem()).isEmpty();
    }
}
