package org.systole.packaging;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Redirects plug-in projects that depend on a released version of the API to the current, compatible one. */
final class RelocationPoms {
    private static final List<String> RELEASED_VERSIONS = List.of("0.1.0", "0.2.0", "0.3.0");

    private RelocationPoms() {}

    /** Returns the text of each pom by its path in a Maven repository. */
    static Map<String, String> to(String current) {
        Map<String, String> poms = new TreeMap<>();
        for (String released : RELEASED_VERSIONS) {
            for (String artifact : List.of("ha-api", "testkit")) {
                poms.put(
                        "org/systole/%1$s/%2$s/%1$s-%2$s.pom".formatted(artifact, released),
                        """
                        <project xmlns="http://maven.apache.org/POM/4.0.0">
                          <modelVersion>4.0.0</modelVersion>
                          <groupId>org.systole</groupId>
                          <artifactId>%s</artifactId>
                          <version>%s</version>
                          <distributionManagement><relocation><version>%s</version></relocation></distributionManagement>
                        </project>
                        """
                                .formatted(artifact, released, current));
            }
        }
        return poms;
    }
}
