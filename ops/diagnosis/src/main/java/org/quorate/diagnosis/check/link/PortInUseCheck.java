package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.read;

import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.BoundSocket;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;

/** Reports a process other than corosync that is bound to the port of a link. */
public final class PortInUseCheck extends HealthCheck {
    public PortInUseCheck() {
        super("QR-LINK-022", DoctorCheckStage.SERVICE, "Another process has a link's UDP port", """
                corosync cannot bind a port that another process has, and does not get the packets that arrive there.
                The other process may be a second corosync that was started by hand.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            NodeFacts facts = node.facts();

            for (int link : facts.settings().links()) {
                NetworkFacts.of(facts).sockets().stream()
                        .filter(socket -> socket.occupies(
                                facts.addressOf(facts.nodeId(), link),
                                facts.settings().port(link)))
                        .filter(socket -> isForeign(facts, link, socket))
                        .findFirst()
                        .ifPresent(socket -> report(exam, node, link, socket));
            }
        }
    }

    private static boolean isForeign(NodeFacts facts, int link, BoundSocket socket) {
        if (facts.program(ProcessFacts.ENGINE).isEmpty()) {
            // corosync may have started since the processes were listed.
            return facts.ring() == null
                    && !facts.unknown().containsKey(NodeFacts.PROGRAMS)
                    && !socket.process().equals(ProcessFacts.ENGINE);
        }
        return socket.pid() != 0
                && facts.programs().stream().noneMatch(program -> program.pid() == socket.pid())
                && facts.links().stream().noneMatch(each -> each.link() == link && each.connected());
    }

    private static void report(DoctorCheckContext exam, RespondingNode node, int link, BoundSocket socket) {
        String headline = (socket.pid() == 0 ? "another process" : socket.process() + " (pid " + socket.pid() + ')')
                + " on " + node + " has UDP port " + socket.port() + ", which corosync needs for link " + link;
        (node.facts().ring() == null ? exam.reportCause(node, headline) : LinkCause.report(exam, node, link, headline))
                .because("its socket is bound to " + socket.address())
                .suggestFix(
                        "Stop that process or move it to another port, and then restart corosync. This command shows what it is.",
                        read(socket.pid() == 0
                                        ? "ss -uanep sport = :" + socket.port()
                                        : "ps -o pid,unit,args -p " + socket.pid())
                                .on(node.id()));
    }
}
