package org.quorate.agent.acts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.change.ExpectedVotes;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.linux.LinuxMachine;

/** Sets the expected votes, as {@code pvecm expected} does. */
final class ExpectedVotesAct implements Act {
    @Override
    public Signature parameters() {
        return Signature.NONE.required("expected", ValueFormat.atLeast(1));
    }

    @Override
    public Plan plan(Given given) throws IOException {
        int expected = given.number("expected", 0);
        ExpectedVotes.Outlook outlook = new ExpectedVotes(LinuxMachine.INSTANCE).outlook(expected);
        List<String> effects = new ArrayList<>();
        effects.add("Quorum will need " + outlook.quorum() + " of " + expected
                + " votes, on all nodes of this partition. Votes present: " + outlook.present() + '.');
        if (expected < outlook.all()) {
            effects.add("/etc/pve can then be written without " + ListedNode.names(outlook.absent())
                    + ". Do not lower the expected votes there too, or you cause a split brain.");
        }
        return new Plan(
                "pvecm expected " + expected,
                effects,
                expected < outlook.all()
                        ? "All " + outlook.all() + " votes are expected again as soon as most of them are back."
                        : "Set the expected votes back to the previous value. corosync.conf, which has " + outlook.all()
                                + " votes, is not changed.",
                outlook.danger());
    }

    @Override
    public void run(Given given, Operator operator) throws IOException {
        new ExpectedVotes(LinuxMachine.INSTANCE).set(given.number("expected", 0), false, operator);
    }
}
