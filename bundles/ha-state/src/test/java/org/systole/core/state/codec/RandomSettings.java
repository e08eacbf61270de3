package org.systole.core.state.codec;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Writes random configurations that use rules, scores, references, templates, aliases and invalid values. */
final class RandomSettings {
    /** Date rules begin and end within some days after this. */
    static final long START = Instant.parse("2030-03-29T00:00:00Z").getEpochSecond();

    private static final List<String> BOOLEANS = List.of("true", "false", "NO", "on", "0", "Y", "flase", "#default");
    private static final List<String> DURATIONS = List.of("0", "30", "45S", "PT2M", "1min", "-1", "3O", "#default");

    private static final List<Choice> OPTIONS = List.of(
            new Choice("stonith-enabled", BOOLEANS),
            new Choice("fencing-enabled", BOOLEANS),
            new Choice("maintenance-mode", BOOLEANS),
            new Choice("stonith-timeout", DURATIONS),
            new Choice("fencing-timeout", DURATIONS),
            new Choice("stonith-watchdog-timeout", DURATIONS),
            new Choice("fencing-watchdog-timeout", DURATIONS),
            new Choice("no-quorum-policy", List.of("stop", "Freeze", "fence", "SUICIDE", "halt")));

    private static final List<Choice> META =
            List.of(new Choice("is-managed", BOOLEANS), new Choice("target-role", List.of("Started", "stopped")));

    private static final List<Choice> PARAMETERS =
            List.of(new Choice("colour", List.of("red", "green", "blue")), new Choice("size", List.of("1", "2")));

    private final Random random;
    private final List<String> ids = new ArrayList<>();
    private int last;

    private record Choice(String name, List<String> values) {}

    RandomSettings(Random random) {
        this.random = random;
    }

    /** A {@code <cib>} with the primitive {@code web}, which has a template and is in a group. */
    String cib() {
        String options = sets("cluster_property_set", OPTIONS);
        if (random.nextBoolean()) {
            options += "<cluster_property_set id='cib-bootstrap-options'>" + pair(OPTIONS) + "</cluster_property_set>";
        }
        return "<cib epoch='1' validate-with='pacemaker-3.9'><configuration><crm_config>" + options
                + "</crm_config><nodes/><resources><template id='base' class='ocf' provider='x' type='Y'>"
                + attributes() + "</template><group id='g'>" + attributes() + "<primitive id='web' template='base'>"
                + attributes() + "</primitive></group></resources><constraints/><rsc_defaults>"
                + sets("meta_attributes", META) + "</rsc_defaults></configuration><status/></cib>";
    }

    private String attributes() {
        return sets("meta_attributes", META) + sets("instance_attributes", PARAMETERS);
    }

    private String sets(String tag, List<Choice> choices) {
        StringBuilder text = new StringBuilder();
        for (int sets = random.nextInt(4); sets > 0; sets--) {
            String score = random.nextBoolean() ? " score='" + random.nextInt(3) + "'" : "";
            text.append("<%s id='%s'%s>".formatted(tag, id(), score)).append(random.nextBoolean() ? rule() : "");
            for (int pairs = 1 + random.nextInt(3); pairs > 0; pairs--) {
                text.append(pair(choices));
            }
            text.append("</").append(tag).append('>');
        }
        return text.toString();
    }

    private String pair(List<Choice> choices) {
        Choice choice = pick(choices);
        if (!ids.isEmpty() && random.nextInt(5) == 0) {
            String name = random.nextBoolean() ? " name='" + choice.name() + "'" : "";
            return "<nvpair id-ref='" + pick(ids) + "'" + name + "/>";
        }
        String id = id();
        ids.add(id);
        return "<nvpair id='%s' name='%s' value='%s'/>".formatted(id, choice.name(), pick(choice.values()));
    }

    /** The dates have no offset, and daylight saving time begins in Europe on one of the days. */
    private String rule() {
        int hour = random.nextInt(20);
        String date = "2030-03-%d %02d:00:00".formatted(29 + random.nextInt(3), hour);
        String expression = switch (random.nextInt(3)) {
            case 0 -> "operation='lt' end='" + date + "'/>";
            case 1 -> "operation='gt' start='" + date + "'/>";
            default ->
                "operation='date_spec'><date_spec id='%s' hours='%d-23'/></date_expression>".formatted(id(), hour);
        };
        return "<rule id='%s' score='0'><date_expression id='%s' %s</rule>".formatted(id(), id(), expression);
    }

    private String id() {
        return "e" + ++last;
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
