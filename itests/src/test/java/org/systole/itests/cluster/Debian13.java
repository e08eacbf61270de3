package org.systole.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.systole.testbed.Bed;
import org.systole.testbed.Programs;
import org.systole.testbed.story.Workspace;

/** Debian 13's programs on a test bed node. {@code .ci/build-debian-13} installs them once, in a cache. */
public record Debian13(Path root) {
    /** The node keeps the Java runtime and the test bed's tools. Its changes to /usr do not reach the cache. */
    private static final String MOUNT = """
            mkdir -p /run/debian && cd /run/debian && mkdir upper work usr
            mount -t overlay overlay -o "lowerdir=$1/usr,upperdir=upper,workdir=work" usr
            for kept in /usr/local/sbin "$JAVA_HOME"; do mkdir -p ".$kept"; mount --bind "$kept" ".$kept"; done
            for name in passwd group alternatives crm ld.so.cache; do cp -a --remove-destination "$1/etc/$name" /etc; done
            ln -sf "$JAVA_HOME/bin/java" usr/bin/java
            mount --rbind usr /usr
            """;

    /** With Pacemaker and its clients. */
    public static Debian13 build() {
        return build(List.of(script()));
    }

    /** With only the dependencies of Systole's package. */
    public static Debian13 buildWithJava() {
        return build(List.of(script(), "--java"));
    }

    /** With podman and its Quadlet generator. */
    public static Debian13 buildWithPodman() {
        return build(List.of(script(), "--podman"));
    }

    private static String script() {
        return Workspace.find().root().resolve(".ci/build-debian-13").toString();
    }

    private static Debian13 build(List<String> command) {
        Programs.Ended built = Programs.run(Duration.ofMinutes(20), command, "");
        assertThat(built.exit()).as(built.text()).isZero();
        return new Debian13(Path.of(built.output().strip()));
    }

    /** Replaces the node's /usr until its next boot. */
    public void install(Bed bed, String node) {
        Programs.Ended mounted = bed.exec(node, "sh", "-ec", MOUNT, "sh", root.toString());
        assertThat(mounted.exit()).as(mounted.text()).isZero();
    }
}
