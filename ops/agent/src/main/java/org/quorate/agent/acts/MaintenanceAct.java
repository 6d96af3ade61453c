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

/** Takes this node out of the ring in order, so that the others wait for no timeout, and brings it back. */
final class MaintenanceAct implements Act {
    private static final String STOP = "systemctl stop " + Unit.ENGINE;
    private static final String START = "systemctl start " + Unit.ENGINE;

    private final Supplier<NodeFacts> own;

    MaintenanceAct(Supplier<NodeFacts> own) {
        this.own = own;
    }

    @Override
    public Signature parameters() {
        return Signature.NONE.required(
                "verb", (_, verb) -> verb.matches("begin|end") ? null : "is neither begin nor end");
    }

    @Override
    public Plan plan(Given given) throws Refusal {
        NodeFacts facts = own.get();
        boolean runs = facts.ring() != null || facts.program(Program.ENGINE).isPresent();
        if (given.text("verb").equals("end")) {
            if (runs) {
                throw new Refusal("the engine of " + facts.host() + " runs already");
            }
            return new Plan(
                    START,
                    List.of("The engine of " + facts.host() + " starts, and joins the ring with its votes."),
                    STOP,
                    "");
        }
        if (!runs) {
            throw new Refusal("the engine of " + facts.host() + " is stopped already");
        }
        return stopping(facts);
    }

    private static Plan stopping(NodeFacts facts) {
        List<String> effects = new ArrayList<>(List.of("The engine of " + facts.host()
                + " leaves the ring and stops, until it is started or the machine boots."));
        if (facts.tree() != null) {
            effects.add("/etc/pve is read-only here meanwhile. Guests keep running.");
        }
        effects.add("Services that need the engine, such as Pacemaker, stop with it.");
        Ring ring = facts.ring();
        Ring.Votes votes = ring == null ? null : ring.votes();
        String question = "";
        if (ring == null || votes == null) {
            question = "Nothing is known of the votes, so the others may lose quorum. Stop all the same?";
        } else if (!ring.quorate()) {
            effects.add("This node's ring has no quorum now, and will have none then.");
        } else {
            long left = votes.total() - votes.ofMembers().getOrDefault(facts.nodeId(), 0L);
            if (left < votes.quorum() || ring.members().size() == 1) {
                question = "Without this node the cluster has " + Words.count(left, "vote") + ", and quorum needs "
                        + votes.quorum() + ". It may stop working on ALL nodes. Stop all the same?";
            } else {
                effects.add("The others keep quorum, with " + Words.count(left, "vote") + " where it needs "
                        + votes.quorum() + '.' + (left == votes.quorum() ? " No further vote may be lost." : ""));
            }
        }
        return new Plan(STOP, effects, "End the maintenance on this page, or: " + START, question);
    }

    @Override
    public void run(Given given, Operator operator) throws IOException {
        boolean begins = given.text("verb").equals("begin");
        LinuxMachine.INSTANCE.programs().must((begins ? STOP : START).split(" "));
        operator.tell(begins ? "The engine is stopped." : "The engine is started.");
    }
}
