package org.quorate.diagnosis.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the arguments of journalctl that select the lines of the cluster's daemons. Units are named without {@code .service}. */
public final class JournalMatches {
    /**
     * The daemons that run agents and checks, each with the identifier under which it may use syslog. The journal attributes what those
     * programs send to syslog to the daemon's unit too, and such a line can contain a password.
     */
    private static final Map<String, String> WITH_FOREIGN_LINES = Map.of(
            "quorate-ha", "pve-ha-lrm",
            "pve-ha-lrm", "pve-ha-lrm",
            "pve-ha-crm", "pve-ha-crm",
            "watchdog-mux", "watchdog-mux",
            "quorate-api", "pvedaemon");

    private JournalMatches() {}

    /** Selects what the daemons of these units have logged. */
    static List<String> loggedBy(List<String> units) {
        List<String> matches = new ArrayList<>();
        for (String unit : units) {
            if (!matches.isEmpty()) {
                matches.add("+");
            }
            String ofUnit = "_SYSTEMD_UNIT=" + unit + ".service";
            matches.add(ofUnit);
            String identifier = WITH_FOREIGN_LINES.get(unit);
            if (identifier != null) {
                matches.addAll(List.of("_TRANSPORT=stdout", "+", ofUnit, "SYSLOG_IDENTIFIER=" + identifier));
            }
        }
        return matches;
    }

    /** Selects what the daemon of a unit has logged, and what systemd has logged about it. */
    public static List<String> about(String unit) {
        List<String> matches = loggedBy(List.of(unit));
        matches.addAll(List.of("+", "_UID=0", "UNIT=" + unit + ".service"));
        return matches;
    }
}
