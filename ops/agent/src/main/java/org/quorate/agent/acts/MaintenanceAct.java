package org.quorate.agent.acts;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.fact.Words;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.linux.LinuxMachine;

/** Stops corosync on this node cleanly, so that the other nodes do not wait for a timeout, or starts it again. */
final class MaintenanceAct implements Act {
    private static final String STOP = "systemctl stop " + Unit.ENGINE;
    private static final String START = "systemctl start " + Unit.ENGINE;

    private final Supplier<NodeFacts> own;

    MaintenanceAct(Supplier<NodeFacts> own) {
        this.own = own;
    }

    @Override
    public Signature parameters() {
        return Signature.NONE.required("verb", (_, verb) -> verb.matches("begin|end") ? null : "must be begin or end");
    }

    @Override
    public Plan plan(Given given) throws Refusal {
        NodeFacts facts = own.get();
        boolean runs = facts.ring() != null || facts.program(Program.ENGINE).isPresent();
        if (given.text("verb").equals("end")) {
            if (runs) {
                throw new Refusal("corosync on " + facts.host() + " is already running");
            }
            return new Plan(
                    START,
                    List.of("corosync on " + facts.host()
                            + " starts, and the node rejoins the cluster with its votes."),
                    STOP,
                    "");
        }
        if (!runs) {
            throw new Refusal("corosync on " + facts.host() + " is already stopped");
        }
        return stopping(facts);
    }

    private static Plan stopping(NodeFacts facts) {
        List<String> effects = new ArrayList<>(List.of("corosync on " + facts.host()
                + " leaves the cluster and stays stopped until you start it or the machine reboots."));
        if (facts.tree() != null) {
            effects.add("/etc/pve is read-only on this node during that time. Guests keep running.");
        }
        effects.add("Services that need corosync, such as Pacemaker, stop with it.");
        Ring ring = facts.ring();
        Ring.Votes votes = ring == null ? null : ring.votes();
        String question = "";
        if (ring == null || votes == null) {
            question = "The votes are unknown, so the other nodes may lose quorum. Stop anyway?";
        } else if (!ring.quorate()) {
            effects.add("This node's partition has no quorum now, and will have none afterwards.");
        } else {
            long left = votes.total() - votes.ofMembers().getOrDefault(facts.nodeId(), 0L);
            if (left < votes.quorum() || ring.members().size() == 1) {
                question = "Without this node the cluster has " + Words.count(left, "vote") + ", and quorum needs "
                        + votes.quorum() + ". It may stop working on ALL nodes. Stop anyway?";
            } else {
                effects.add("The other nodes keep quorum, with " + Words.count(left, "vote") + "; quorum needs "
                        + votes.quorum() + '.'
                        + (left == votes.quorum() ? " Losing one more vote would lose quorum." : ""));
            }
        }
        return new Plan(STOP, effects, "End the maintenance on this page, or run: " + START, question);
    }

    @Override
    public void run(Given given, Operator operator) throws IOException {
        boolean begins = given.text("verb").equals("begin");
        LinuxMachine.INSTANCE.programs().must((begins ? STOP : START).split(" "));
        operator.tell(begins ? "corosync is stopped." : "corosync is started.");
    }
}
