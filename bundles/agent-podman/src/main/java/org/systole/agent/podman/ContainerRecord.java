package org.systole.agent.podman;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What podman has recorded about a container. It can be out of date, so only the kernel shows whether it runs.
 *
 * @param creation the first arguments of the command that created it
 * @param unhealthy whether the health check that podman runs has failed too often
 */
record ContainerRecord(
        String id,
        String name,
        String status,
        String exitCode,
        String restartPolicy,
        String image,
        String creation,
        boolean unhealthy) {
    /** The template for {@code podman container inspect}. Later arguments of the command may hold secrets. */
    static final String FORMAT = "{{.Id}}|{{.Name}}|{{.State.Status}}|{{.State.ExitCode}}"
            + "|{{.HostConfig.RestartPolicy.Name}}|{{.ImageName}}"
            + "|{{if ge (len .Config.CreateCommand) 4}}{{slice .Config.CreateCommand 1 4}}{{end}}"
            + " state={{json .State}}";

    /** The name and the type of this field depend on podman's version, so a template cannot ask for it. */
    private static final Pattern UNHEALTHY = Pattern.compile("\"Health(check)?\":\\{\"Status\":\"unhealthy\"");

    private static final int FIELDS = 7;

    static Optional<ContainerRecord> parse(String output) {
        String[] fields = output.split(" state=\\{", 2)[0].strip().split("\\|", FIELDS);
        return fields.length == FIELDS && fields[0].matches("[0-9a-f]{64}")
                ? Optional.of(new ContainerRecord(
                        fields[0],
                        fields[1],
                        fields[2],
                        fields[3],
                        fields[4],
                        fields[5],
                        fields[6],
                        UNHEALTHY.matcher(output).find()))
                : Optional.empty();
    }

    /**
     * Whether it only shares the resource's name. A container that was started by hand from any version of the
     * resource's image is the resource, because the cluster must not start that service a second time.
     */
    boolean isUnrelatedTo(ContainerSettings settings) {
        return !settings.isSet("reuse")
                && !creation.equals("[run -d --name=" + name + "]")
                && !settings.image().matches("(sha256:)?[0-9a-f]*")
                && !repository(image).equals(repository(settings.image()));
    }

    private static String repository(String image) {
        return image.substring(image.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
    }

    /** Whether {@code podman-restart.service} starts it at boot. */
    boolean startsAtBoot() {
        return List.of("always", "unless-stopped").contains(restartPolicy);
    }
}
