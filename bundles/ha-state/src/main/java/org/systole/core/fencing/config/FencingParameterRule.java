package org.systole.core.fencing.config;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.systole.api.fencing.FencingDriver.Metadata;
import org.systole.cib.Element;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Finding.Severity;
import org.systole.cib.view.FenceDevice;
import org.systole.cib.view.FenceDevices;
import org.systole.core.fencing.config.FencingParameters.Problem;

/** Finds, in a whole configuration, the parameters of fencing devices that nobody reads and those that are missing. */
public final class FencingParameterRule {
    private FencingParameterRule() {}

    /**
     * @param cib the whole document
     * @param drivers what the driver of a type says of itself; empty where there is none to ask
     */
    public static List<Finding> findings(Element cib, Function<String, Optional<Metadata>> drivers) {
        Map<String, Optional<Metadata>> asked = new TreeMap<>();
        return FenceDevices.withAllParameters(cib).devices(Map.of()).stream()
                .flatMap(device ->
                        asked.computeIfAbsent(device.type(), drivers).stream().flatMap(said -> findings(device, said)))
                .toList();
    }

    private static Stream<Finding> findings(FenceDevice device, Metadata said) {
        return FencingParameters.problems(device.type(), said, device.parameters()).stream()
                .map(problem -> finding(device, device.location(problem.parameter()), problem));
    }

    /** A driver may find elsewhere what is not set, but what nobody reads has no effect at all. */
    private static Finding finding(FenceDevice device, Element.Location location, Problem problem) {
        return new Finding(
                problem.unknown() ? Severity.ERROR : Severity.WARNING,
                problem.unknown() ? "fencing-parameter-unknown" : "fencing-parameter-missing",
                location,
                device.id(),
                "fence device " + device.id() + ": " + problem.sentence(),
                problem.fix());
    }
}
