package org.systole.core.secret;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.systole.api.agent.ResourceAgent.Parameter;
import org.systole.core.registry.Offers;
import org.systole.support.DaemonThreads;

/** Asks the plug-ins of one kind for their parameters. Programs are not asked: their metadata cannot mark a secret. */
final class MetadataScanner<S> {
    private static final Logger log = LoggerFactory.getLogger(MetadataScanner.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Offers<S> offers;
    private final Function<S, List<Parameter>> parameters;

    /** The types that are being asked. */
    private final Set<String> asking = ConcurrentHashMap.newKeySet();

    MetadataScanner(Offers<S> offers, Function<S, List<Parameter>> parameters) {
        this.offers = offers;
        this.parameters = parameters;
    }

    Offers<S> offers() {
        return offers;
    }

    /** Passes on the names of each plug-in's secret parameters, from a thread for that plug-in. Never waits. */
    void scan(Consumer<List<String>> found) {
        for (String type : offers.types()) {
            if (!offers.isProgram(type) && asking.add(type)) {
                DaemonThreads.create(() -> ask(type, found), "systole-secret-names-" + type)
                        .start();
            }
        }
    }

    private void ask(String type, Consumer<List<String>> found) {
        try {
            offers.call(type, "metadata", LIMIT, this::secretNames)
                    .ifPresent(result -> result.value()
                            .ifPresentOrElse(
                                    found,
                                    () -> log.warn(
                                            "SY-2035 Cannot read the parameters of the plug-in {}, so those that it declares"
                                                    + " secret are not masked: {}",
                                            type,
                                            result.reason())));
        } finally {
            asking.remove(type);
        }
    }

    private List<String> secretNames(S service) {
        return parameters.apply(service).stream()
                .filter(Parameter::secret)
                .map(Parameter::name)
                .toList();
    }
}
