package org.quorate.agent.acts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.change.ExpectedVotesOverride;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.Durability;
import org.quorate.management.linux.LinuxManagedHost;

/** Sets the expected votes, as {@code pvecm expected} does. */
final class ExpectedVotesAction implements DashboardAction {
    @Override
    public ParameterSchema parameters() {
        return ParameterSchema.NONE.required("expected", ParameterFormat.atLeast(1));
    }

    @Override
    public ActionPlan plan(ValidatedParameters parameters) throws IOException {
        int expected = parameters.number("expected", 0);
        ExpectedVotesOverride.Preview preview = new ExpectedVotesOverride(LinuxManagedHost.INSTANCE).outlook(expected);
        List<String> effects = new ArrayList<>();
        effects.add("Quorum will need " + preview.quorum() + " of " + expected
                + " votes, on all nodes of this partition. Votes present: " + preview.present() + '.');
        if (expected < preview.all()) {
            effects.add("/etc/pve can then be written without " + NodelistEntry.names(preview.absent())
                    + ". Do not lower the expected votes there too, or you cause a split brain.");
        }
        if (preview.danger().isEmpty()) {
            new ExpectedVotesOverride(LinuxManagedHost.INSTANCE).haWarning().ifPresent(effects::add);
        }
        return new ActionPlan(
                "pvecm expected " + expected,
                effects,
                expected < preview.all()
                        ? "All " + preview.all() + " votes are expected again as soon as most of them are back."
                        : "Set the expected votes back to the previous value. corosync.conf, which has " + preview.all()
                                + " votes, is not changed.",
                preview.danger());
    }

    @Override
    public void run(ActionPlan plan, ValidatedParameters parameters, OperatorConsole operator) throws IOException {
        new ExpectedVotesOverride(LinuxManagedHost.INSTANCE).set(parameters.number("expected", 0), false, operator);
        Durability.BEST_EFFORT.ensure(LinuxManagedHost.INSTANCE.pmxcfs(), operator);
    }
}
