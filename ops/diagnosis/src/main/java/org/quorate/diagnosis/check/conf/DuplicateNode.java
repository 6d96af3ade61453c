package org.quorate.diagnosis.check.conf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Node;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.finding.Check;
import org.quorate.diagnosis.finding.Draft;
import org.quorate.diagnosis.finding.Examination;
import org.quorate.diagnosis.finding.Stage;
import org.quorate.diagnosis.finding.Subject;

/** Reports a node list that contains the same id, name or address twice. */
public final class DuplicateNode extends Check {

    public DuplicateNode() {
        super("QR-CONF-001", Stage.CONFIGURATION, "Two nodes have the same id, name or address", """
                The node list in corosync.conf contains an id, a name or an address twice. This typically happens
                when an entry is copied. corosync does not start if two nodes have the same id, and two nodes cannot
                share an address.
                """);
    }

    @Override
    public void examine(Examination exam) {
        for (Node node : exam.nodes()) {
            Conf conf = node.facts().conf();
            List<String> twice = conf == null ? List.of() : duplicates(conf);
            if (!twice.isEmpty()) {
                Draft draft = exam.reportCause(node, "corosync.conf on " + node + " contains " + twice.getFirst())
                        .because(twice)
                        .explains(Subject.conf(node.id()));
                UnusableConf.remedy(
                        exam, node, draft, other -> duplicates(other).isEmpty());
            }
        }
    }

    private static List<String> duplicates(Conf conf) {
        Map<String, String> owners = new HashMap<>();
        List<String> twice = new ArrayList<>();
        for (Settings.Listed listed : conf.settings().nodes()) {
            List<String> marks = new ArrayList<>(List.of("the name " + listed.name()));
            if (listed.id() != 0) {
                marks.add("the id " + listed.id());
            }
            listed.addresses().forEach((link, name) -> {
                String numeric = conf.resolved().getOrDefault(name, "");
                marks.add("the address " + (numeric.isEmpty() ? name : numeric) + " on link " + link);
            });
            for (String mark : marks) {
                String owner = owners.putIfAbsent(mark, listed.name());
                if (owner != null) {
                    twice.add(mark + " twice: for " + owner + " and " + listed.name());
                }
            }
        }
        return twice;
    }
}
