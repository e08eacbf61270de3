package org.systole.core.command.program;

import java.util.Set;
import java.util.TreeSet;
import org.systole.cib.CibRequest;
import org.systole.cib.Element;
import org.systole.cib.report.ClusterReport;
import org.systole.cib.verify.Finding;
import org.systole.cib.verify.Verifier;
import org.systole.core.command.ExitCode;
import org.systole.core.command.session.Refusal;
import org.systole.core.command.session.ResourceTree;
import org.systole.core.command.session.Session;

/** Submits an edited configuration as one patch, after the checks that {@code --force} skips. */
record DraftSubmitter(Session session) {
    static Set<String> deleted(Element before, Element after) {
        Set<String> deleted = new TreeSet<>(new ResourceTree(before).primitives());
        new ResourceTree(after).primitives().forEach(deleted::remove);
        return deleted;
    }

    ExitCode submit(Element before, Element after) throws Refusal {
        return submit(before, after, Set.of());
    }

    /** The forced resources may be deleted while they are active. */
    ExitCode submit(Element before, Element after, Set<String> forced) throws Refusal {
        if (before.equals(after)) {
            session.println("Nothing to do: the configuration is already up to date.");
            return ExitCode.OK;
        }
        Set<String> deleted = deleted(before, after);
        deleted.removeAll(forced);
        if (!deleted.isEmpty() && !session.words().has("force")) {
            requireStopped(deleted);
        }
        if (!session.words().has("force")) {
            refuseNewDuplicates(before, after);
        }
        return session.change(CibRequest.Operation.PATCH, ConfigurationEdit.patch(before, after));
    }

    /** The verifier only warns of these, but by then the second resource is starting. */
    static void refuseNewDuplicates(Element before, Element after) throws Refusal {
        for (Finding finding :
                Verifier.added(Finding.Severity.WARNING, Verifier.verify(after), Verifier.verify(before))) {
            if (finding.code().equals("duplicate-device") || finding.code().equals("duplicate-address")) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        finding.sentence() + "; " + finding.fix() + ". Nothing was changed; --force skips this check.");
            }
        }
    }

    /** A deleted resource has lost its constraints, so it would stop while its dependents still use it. */
    private void requireStopped(Set<String> deleted) throws Refusal {
        for (ClusterReport.Instance instance : session.snapshot().report().instances()) {
            if (instance.active()
                    && !instance.agent().startsWith("stonith")
                    && deleted.contains(ObjectCommand.resourceId(instance))) {
                throw new Refusal(
                        ExitCode.UNSAFE,
                        instance.id() + " is active on "
                                + instance.places().get(0).node()
                                + ", so nothing was deleted. Stop it in order with systole resource disable "
                                + session.words().operands().stream()
                                        .skip(2)
                                        .findFirst()
                                        .orElse(ObjectCommand.resourceId(instance))
                                + ", or add --force.");
            }
        }
    }
}
