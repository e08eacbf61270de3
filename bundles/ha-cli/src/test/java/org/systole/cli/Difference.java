package org.systole.cli;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.systole.cib.Element;
import org.systole.cib.Xml;
import org.systole.cli.SameAnswersTest.Answer;
import org.systole.cli.SameAnswersTest.Case;

/** In what our answers may differ from those of Pacemaker's programs, and why. */
enum Difference {
    WRONG_INPUT(
            "what makes no sense or cannot be read is refused with the exit code that names it best, and with nothing printed",
            b -> b.part != Part.FILES && b.oursRefused() && b.ours.out().isEmpty()),
    OWN_WORDS(
            "advice for people is given in our own words; lines of shell to copy are the same",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_shadow", "crm_ticket", "crm_resource")
                    && !b.asked.line().matches("crm_resource .*-[LOo]( .*)?")
                    && b.shell(b.theirs).equals(b.shell(b.ours))),
    VERSIONS(
            "every change of the configuration raises the epoch, and a change of the status num_updates alone",
            b -> b.part == Part.FILES && b.sameBut("epoch", "num_updates", "admin_epoch")),
    STATUS_STAYS(
            "the status belongs to the cluster: nobody replaces or erases it",
            b -> b.part == Part.FILES && b.of("cibadmin") && b.sameConfiguration()),
    DELETE_ALL(
            "cibadmin --delete-all needs no --force, as scripts written for us expect",
            b -> b.part != Part.OUTPUT && b.says("cibadmin -d ") && b.theirs.code() == 107),
    PATCH_FORMAT(
            "a patch has format 2 also between documents that name no feature set",
            b -> b.part != Part.FILES && b.says("crm_diff -O")),
    STANDARD_INPUT(
            "crm_diff --stdin works; Pacemaker 2.1.5 never finds the document there",
            b -> b.part != Part.FILES && b.of("crm_diff") && b.asked.words().contains("-s")),
    COMMIT(
            "crm_shadow --commit works on a file too; Pacemaker's leaves the file as it was",
            b -> b.part == Part.FILES && b.says("crm_shadow -C")),
    OFFSETS(
            "an offset counts also without a blank before it",
            b -> b.part == Part.OUTPUT && b.of("iso8601") && b.asked.line().matches(".*\\d[+-]\\d\\d:\\d\\d")),
    ORDER_OF_STEPS(
            "steps that do not wait for each other are listed in another order",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_simulate")
                    && b.sorted(b.theirs).equals(b.sorted(b.ours))),
    HEADINGS_OF_SCORES(
            "crm_simulate --show-scores keeps its headings, and tells the scores that decide alone",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_simulate")
                    && b.asked.words().contains("-s")),
    PRETENDED_STATUS(
            "a pretended step leaves other counters and origins in the status",
            b -> b.part == Part.FILES && b.of("crm_simulate") && b.sameConfiguration()),
    NODE_TO_ASK(
            "a file in place of a cluster tells what it has, also of nodes, tickets and attributes; Pacemaker's look for a daemon",
            b -> b.part != Part.FILES && b.theirs.code() == 102),
    DEFAULTS(
            "crm_attribute --type rsc_defaults and op_defaults work without the name of a node in the file",
            b -> b.of("crm_attribute") && b.theirs.err().contains("Could not map name=")),
    UNKNOWN_PARAMETER(
            "crm_resource --get-parameter ends with 105 where there is none, as scripts written for us expect",
            b -> b.part == Part.CODE
                    && b.says("crm_resource ")
                    && b.asked.words().contains("-g")
                    && b.ours.code() == 105),
    LISTS_FOR_PEOPLE(
            "lists of ids, nodes and constraints, and the XML of a resource, have the layout that scripts written for us read",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_resource")
                    && b.asked.line().matches(".* (-[laqwW]|--list-standards)")),
    OPERATIONS_OF_CLONES(
            "an operation is listed with the role on its node, not that of the first instance; agents have one spelling",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_resource")
                    && b.theirs.out().replace("::", ":").equals(b.ours.out().replace(" Unpromoted: ", " Promoted: "))),
    PROGRAMS_READ_LESS(
            "the XML of a status leaves out feature sets, target roles that restrict nothing, and empty lists",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_mon", "crm_resource")
                    && b.documented(b.theirs).equals(b.documented(b.ours))),
    DETAILS(
            "crm_mon --show-detail adds ids, and leaves the layout of failures as it is",
            b -> b.part == Part.OUTPUT && b.says("crm_mon -1 -R")),
    ONE_LINE(
            "crm_mon --simple-status names more that needs a look, and ends with 1 then",
            b -> b.part != Part.FILES && b.says("crm_mon -s")),
    PAGES(
            "the HTML of crm_mon says the same in other mark-up",
            b -> b.part == Part.OUTPUT
                    && b.of("crm_mon")
                    && b.asked.line().contains("html")
                    && b.read(b.theirs).equals(b.read(b.ours))),
    OUR_NAME(
            "crm_mon names our stack and version, and adds remarks for people at the end",
            b -> b.part == Part.OUTPUT && b.of("crm_mon") && b.state(b.theirs).equals(b.state(b.ours)));

    /** What is compared. */
    enum Part {
        OUTPUT {
            @Override
            String of(Answer answer) {
                return plain(answer.out());
            }
        },
        CODE {
            @Override
            String of(Answer answer) {
                return String.valueOf(answer.code());
            }
        },
        FILES {
            @Override
            String of(Answer answer) {
                return answer.files().entrySet().stream()
                        .map(f -> f.getKey() + ":\n" + plain(f.getValue()))
                        .collect(Collectors.joining("\n"));
            }
        };

        abstract String of(Answer answer);

        /** Without what is the same in other letters, and the moment at which it was asked. */
        private static String plain(String text) {
            return text.replace("&apos;", "'")
                    .replaceAll("Last updated: .*", "Last updated: now")
                    .replaceAll("<last_update time=\"[^\"]*\"", "<last_update time=\"now\"")
                    .replaceAll("last-granted=\"\\d{10}\"", "last-granted=\"some time\"");
        }
    }

    /** Two answers that differ in one part. */
    record Both(Part part, Case asked, Answer theirs, Answer ours) {
        boolean of(String... programs) {
            return Arrays.asList(programs).contains(asked.program());
        }

        boolean says(String start) {
            return asked.line().startsWith(start);
        }

        /** Our program understood the options, but not what they were given. */
        boolean oursRefused() {
            return List.of(64, 65, 66, 78).contains(ours.code())
                    && !ours.err().isBlank()
                    && !ours.err().contains("unknown option");
        }

        String shell(Answer answer) {
            return answer.out().lines().filter(l -> l.startsWith("  ")).collect(Collectors.joining("\n"));
        }

        String state(Answer answer) {
            return Part.OUTPUT
                    .of(answer)
                    .replaceFirst("(?s)\nRemarks:\n.*", "")
                    .replaceAll("\n(Migration Summary|Operations):\n(?=\n|$)", "")
                    .replaceAll("(?<=Stack: )\\S+|(?<=\\(version )[^)]*|(?<=<stack type=\")[^\"]*", "any")
                    .replaceAll("(?<=<crm_mon version=\")[^\"]*", "any")
                    .replaceAll("(?<=<current_dc present=\"true\" version=\")[^\"]*", "any");
        }

        /** The lines that a reader of the page sees, in any order, without our name, and blanks in between. */
        String read(Answer answer) {
            return Part.OUTPUT
                    .of(answer)
                    .replaceAll("(?s)<(style|title|h1)>.*?</\\1>", "")
                    .replaceAll("</?(li|ul|h[1-3]|p)[^>]*>", "\n")
                    .replaceAll("<[^>]*>", "")
                    .replaceAll("Last updated:.*|Stack:.*|\\(version [^)]*\\)", "")
                    .replace("&quot;", "\"")
                    .lines()
                    .map(line -> line.replaceAll("[\\s:]+", "")
                            .replaceFirst("^Node", "")
                            .replace("online(instandby)", "standby"))
                    .filter(line -> !line.isEmpty())
                    .sorted()
                    .collect(Collectors.joining("\n"));
        }

        String documented(Answer answer) {
            return state(answer)
                    .replaceAll(" feature_set=\"[^\"]*\"| target_role=\"(Started|Promoted)\"", "")
                    .replace("  <node_history/>\n", "");
        }

        String sorted(Answer answer) {
            return answer.out()
                    .lines()
                    .map(l -> l.replaceAll(" +", " "))
                    .sorted()
                    .collect(Collectors.joining("\n"));
        }

        boolean sameConfiguration() {
            return cib(theirs).childOrEmpty("configuration").equals(cib(ours).childOrEmpty("configuration"));
        }

        boolean sameBut(String... attributes) {
            Element one = cib(theirs);
            Element other = cib(ours);
            for (String attribute : attributes) {
                one = one.without(attribute);
                other = other.without(attribute);
            }
            return one.equals(other);
        }

        private static Element cib(Answer answer) {
            try {
                return Xml.parse("cib.xml", answer.files().getOrDefault("cib.xml", "<none/>"));
            } catch (Xml.Malformed e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private final String reason;
    private final Predicate<Both> rule;

    Difference(String reason, Predicate<Both> rule) {
        this.reason = reason;
        this.rule = rule;
    }

    static List<Difference> explaining(Part part, Case asked, Answer theirs, Answer ours) {
        Both both = new Both(part, asked, theirs, ours);
        return Arrays.stream(values()).filter(d -> d.rule.test(both)).toList();
    }

    @Override
    public String toString() {
        return name() + " (" + reason + ")";
    }
}
