package org.systole.agent.ipaddr;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.systole.agent.ipaddr.Iproute.Look;
import org.systole.agent.ipaddr.Neighbours.Heard;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;

/** Takes an address: chooses its place, asks whether it is free, adds it, tells the neighbours. */
final class AddressStart {
    private static final Duration CLEANUP_LIMIT = Duration.ofSeconds(2);

    private final Settings settings;
    private final CommandRunner commands;
    private final Announcer announcer;
    private final Deadline deadline;
    private final Steps steps;

    AddressStart(Settings settings, CommandRunner commands, Announcer announcer, Deadline deadline, Steps steps) {
        this.settings = settings;
        this.commands = commands;
        this.announcer = announcer;
        this.deadline = deadline;
        this.steps = steps;
    }

    /** Duplicate address detection begins at once on the expected device, unless that is empty. */
    Result start(String expectedDevice) throws InterruptedException {
        try (EarlyQuestion question = EarlyQuestion.of(settings, expectedDevice, commands)) {
            return start(question);
        }
    }

    private Result start(EarlyQuestion question) throws InterruptedException {
        Iproute ip = new Iproute(commands, deadline);
        Checked<Look> look = steps.take(
                "list devices and routes", () -> ip.look(settings.address(), SourceRoutes.destinations(settings)));
        if (look.isRefused()) {
            return steps.refused(look);
        }
        List<Holding> holdings = Holding.of(settings, look.value().links());
        Checked<List<Command>> sources = SourceRoutes.additions(settings, look.value());
        if (sources.isRefused()) {
            return steps.refused(sources);
        }
        if (!holdings.isEmpty()) {
            return alreadyHere(holdings.get(0), settings.device(look.value().links()), sources.value(), ip);
        }
        Checked<Place> place =
                Place.choose(settings, look.value().links(), look.value().towards());
        return place.isRefused() ? steps.refused(place) : take(place.value(), sources.value(), question, ip);
    }

    private Result alreadyHere(Holding holding, String nic, List<Command> sources, Iproute ip)
            throws InterruptedException {
        if (!nic.isEmpty() && !holding.device().equals(nic)) {
            return steps.failed("address " + settings.address() + " is already on " + holding.device() + ", not on nic="
                    + settings.nic() + "; stop the resource to remove it there");
        }
        steps.note("the address is already configured");
        Checked<Boolean> preferred = prefer(sources, ip);
        if (preferred.isRefused()) {
            return steps.refused(preferred);
        }
        announce(holding.device(), settings.announcements());
        return steps.ok();
    }

    private Checked<Boolean> prefer(List<Command> sources, Iproute ip) throws InterruptedException {
        for (Command source : sources) {
            Checked<Boolean> added = steps.take(
                    "set it as the source address",
                    () -> ip.change("cannot set the address as the preferred source", source));
            if (added.isRefused()) {
                return added;
            }
        }
        return Checked.of(true);
    }

    private Result take(Place place, List<Command> sources, EarlyQuestion question, Iproute ip)
            throws InterruptedException {
        if (settings.asksNetwork()) {
            Heard heard = steps.take("check for a duplicate address", () -> question.answer(place.device()));
            if (!heard.owner().isEmpty() && isProxy(place, heard.owner())) {
                steps.note(heard.owner() + " also answers for unused addresses, so its answer is no conflict");
            } else if (!heard.owner().isEmpty()) {
                return steps.failed("address " + settings.address() + " is in use on " + place.device()
                        + " by the host with " + heard.owner()
                        + "; find that host, or set nodad=true to skip duplicate address detection");
            }
            if (!heard.note().isEmpty()) {
                steps.note("duplicate address detection failed: " + heard.note());
            }
        }
        Checked<Boolean> added = steps.take("add it to " + place.device(), () -> add(place, ip));
        if (added.isRefused()) {
            return steps.refused(added);
        }
        Checked<Boolean> preferred = prefer(sources, ip);
        if (preferred.isRefused()) {
            new AddressStop(settings, commands, announcer, deadline, steps).stop(); // nothing stays half started
            return steps.refused(preferred);
        }
        announce(place.device(), settings.announcements());
        return steps.ok();
    }

    private boolean isProxy(Place place, String host) throws InterruptedException {
        return steps.take(
                "check whether the network answers for unused addresses",
                () -> ProxyDetection.isProxy(new Neighbours(commands), place, settings.address(), host));
    }

    private Checked<Boolean> add(Place place, Iproute ip) throws InterruptedException {
        try {
            return ip.change("cannot add the address", addition(place));
        } catch (InterruptedException e) {
            // whether it was added is not known, and nobody will look: so see to it that it is not there
            commands.run(Command.of("ip", "address", "del", spelled(place), "dev", place.device()), CLEANUP_LIMIT);
            throw e;
        }
    }

    private Command addition(Place place) {
        List<String> options = new ArrayList<>();
        boolean hasBroadcast = !settings.address().isVersion6() && place.prefix() < 31;
        if (!List.of("", "+", "-").contains(settings.value("broadcast")) || hasBroadcast) {
            options.addAll(
                    List.of("broadcast", settings.value("broadcast").isEmpty() ? "+" : settings.value("broadcast")));
        }
        if (!settings.label().isEmpty()) {
            options.addAll(List.of("label", place.device() + ":" + settings.label()));
        }
        if (settings.address().isVersion6()) {
            options.add("nodad"); // the kernel would take a second; we have asked ourselves
        }
        if (settings.isOn("noprefixroute")) {
            options.add("noprefixroute");
        }
        if (!List.of("", "forever").contains(settings.value("preferred_lft"))) {
            options.addAll(List.of("valid_lft", "forever", "preferred_lft", settings.value("preferred_lft")));
        }
        return Command.of("ip", "address", "add", spelled(place), "dev", place.device())
                .and(options.toArray(new String[0]));
    }

    private String spelled(Place place) {
        return settings.address() + "/" + place.prefix();
    }

    /** Tells the neighbours this many times that the address is on the device. */
    void announce(String device, int count) throws InterruptedException {
        if (count == 0) {
            return;
        }
        Announcer.Telling telling =
                () -> new Neighbours(commands).tell(device, settings.address(), count, settings.interval());
        if (settings.inBackground()) {
            announcer.begin(settings.address(), telling);
        } else {
            String trouble = steps.take("announce the address", telling::tell);
            if (!trouble.isEmpty()) {
                steps.note("the address was not announced: " + trouble);
            }
        }
    }
}
