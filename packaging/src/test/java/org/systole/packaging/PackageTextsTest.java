package org.systole.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PackageTextsTest {
    @Test
    void theLastLineOfAnEntryHasItsDay() {
        assertThat(PackageTexts.changelog("0.1.0", "2026-11-01"))
                .startsWith("systole (0.1.0) stable; urgency=medium\n")
                .endsWith(" -- Systole <systole@example.org>  Sun, 01 Nov 2026 00:00:00 +0000\n");
    }

    @Test
    void theUnitStartsTheCommandOfThePackage() {
        assertThat(PackageTexts.unit("# copy it\n[Unit]\nExecStart=/opt/systole/bin/systole node\n"))
                .isEqualTo("[Unit]\nExecStart=/usr/share/systole/bin/systole node\n");
    }

    @Test
    void allWorksAreNamedWithTheirLicences() {
        assertThat(PackageTexts.copyright("Systole\n  SLF4J  MIT License\n"))
                .contains("SLF4J  MIT License", "/usr/share/common-licenses/Apache-2.0");
    }
}
