package org.systole.agent.ipaddr;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.systole.agent.ipaddr.Iproute.Look;
import org.systole.agent.ipaddr.Neighbours.Heard;
import org.systole.api.agent.Checked;
import org.systole.api.agent.ResourceAgent.Request;
import org.systole.api.agent.ResourceAgent.Result;
import org.systole.api.agent.Steps;
import org.systole.api.process.Command;
import org.systole.api.process.CommandRunner;
import org.systole.api.process.Deadline;

/** Takes an address: chooses its place, asks whether it is free, adds it, tells the neighbours. */
final class AddressStart {
    private static final Duration CLEANUP_LIMIT = Duration.ofSeconds(2);

    /** How long a start waits for a device or subnet, which a restart of the network removes for a few seconds. */
    private static final Duration DEVICE_LIMIT = Duration.ofSeconds(5);

    private static final Duration DEVICE_POLL = Duration.ofMillis(250);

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
        Iproute ip = new Iproute(commands, deadline);
        Checked<Look> look;
        try (EarlyQuestion question = EarlyQuestion.of(settings, expectedDevice, commands)) {
            look = steps.take("list devices and routes", () -> look(ip));
            if (look.isRefused() || !(lacksPlace(look.value()) || mustEnableDevice(look.value()))) {
                return start(look, question, ip);
            }
        }
        Checked<Look> prepared = steps.take("wait for the device", () -> prepareDevice(ip));
        try (EarlyQuestion question = EarlyQuestion.of(settings, "", commands)) {
            return start(prepared, question, ip);
        }
    }

    private Checked<Look> look(Iproute ip) throws InterruptedException {
        return ip.look(settings.address(), SourceRoutes.destinations(settings));
    }

    private boolean lacksPlace(Look look) {
        return Holding.of(settings, look.links()).isEmpty() && Place.isMissing(settings, look.links(), look.towards());
    }

    /** A device that is down stays so if another node can take the address. */
    private boolean mustEnableDevice(Look look) {
        return settings.nodeWithCarrier().isEmpty()
                && Link.named(settings.device(look.links()), look.links())
                        .filter(link -> !link.isUp())
                        .isPresent();
    }

    private Checked<Look> prepareDevice(Iproute ip) throws InterruptedException {
        boolean byHand = settings.request().meta().containsKey(Request.ONCE);
        Deadline limit = deadline.within(DEVICE_LIMIT).within(deadline.left().dividedBy(3));
        if (!byHand) {
            limit.await(DEVICE_POLL, () -> {
                Checked<Look> current = look(ip);
                return current.isRefused() || !lacksPlace(current.value());
            });
        }
        Checked<Look> look = look(ip);
        if (look.isRefused() || !mustEnableDevice(look.value())) {
            return look;
        }
        String device = settings.device(look.value().links());
        Checked<Boolean> enabled =
                ip.change("cannot bring up device " + device, Command.of("ip", "link", "set", "dev", device, "up"));
        return enabled.isRefused()
                ? Checked.refused(enabled.refusal().status(), enabled.refusal().reason())
                : look(ip);
    }

    private Result start(Checked<Look> look, EarlyQuestion question, Iproute ip) throws InterruptedException {
        if (look.isRefused()) {
            return steps.refused(look);
        }
        List<Holding> holdings = Holding.of(settings, look.value().links());
        Checked<List<Command>> sources = SourceRoutes.additions(settings, look.value());
        if (sources.isRefused()) {
            return steps.refused(sources);
        }
        if (!holdings.isEmpty()) {
            return alreadyHere(holdings.get(0), look.value().links(), sources.value(), ip);
        }
        Checked<Place> place =
                Place.choose(settings, look.value().links(), look.value().towards());
        return place.isRefused()
                ? steps.refused(place)
                : take(place.value(), look.value().links(), sources.value(), question, ip);
    }

    private Result alreadyHere(Holding holding, List<Link> links, List<Command> sources, Iproute ip)
            throws InterruptedException {
        String nic = settings.device(links);
        if (!nic.isEmpty() && !holding.device().equals(nic)) {
            return steps.failed("address " + settings.address() + " is already on " + holding.device() + ", not on nic="
                    + settings.nic() + "; stop the resource to remove it there");
        }
        steps.note("the address is already configured");
        Checked<Boolean> preferred = prefer(sources, ip);
        if (preferred.isRefused()) {
            return steps.refused(preferred);
        }
        announceOrDefer(holding.device(), links);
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

    private Result take(Place place, List<Link> links, List<Command> sources, EarlyQuestion question, Iproute ip)
            throws InterruptedException {
        Optional<String> deadLink = Place.deadLink(settings, place.device(), links);
        if (deadLink.isPresent()) {
            return steps.failed(deadLink.get());
        }
        if (settings.asksNetwork() && Link.hasCarrier(place.device(), links)) {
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
        announceOrDefer(place.device(), links);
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

    private void announceOrDefer(String device, List<Link> links) throws InterruptedException {
        if (Link.hasCarrier(device, links)) {
            announce(device, settings.announcements());
        } else {
            announcer.defer(settings.address());
            steps.note(device + " has no carrier; a monitor checks and announces the address when it has one");
        }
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
