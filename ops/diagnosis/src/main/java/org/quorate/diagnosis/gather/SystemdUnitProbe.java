package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.host.StandardPaths;

/** Queries systemd for the state of the cluster's services. */
final class SystemdUnitProbe {
    /** The units, in the order in which they are started. */
    private static final List<String> NAMES = List.of(
            SystemdUnitFacts.FILES,
            SystemdUnitFacts.ENGINE,
            SystemdUnitFacts.DEVICE,
            SystemdUnitFacts.API,
            "pvedaemon",
            "pveproxy",
            "pvestatd",
            SystemdUnitFacts.WATCHDOG_MUX,
            SystemdUnitFacts.HA,
            "pve-ha-crm",
            "pve-ha-lrm",
            "pacemaker");

    private static final String PROPERTIES =
            "--property=Id,LoadState,ActiveState,StateChangeTimestampMonotonic,Result,ExecMainStatus,"
                    + "UnitFileState,FreezerState,CPUQuotaPerSecUSec";

    private SystemdUnitProbe() {}

    static List<SystemdUnitFacts> read(ProbeDeadline probeDeadline) throws IOException {
        if (!Files.isDirectory(StandardPaths.SYSTEMD_MARKER)) {
            return List.of();
        }
        String[] words =
                Stream.concat(Stream.of("show", PROPERTIES), NAMES.stream()).toArray(String[]::new);
        // Java's nanoTime uses CLOCK_MONOTONIC, as systemd's timestamps do.
        return parse(ProbeSubprocess.output(probeDeadline, "systemctl", words), System.nanoTime() / 1000);
    }

    static List<SystemdUnitFacts> parse(String shown, long nowMicros) {
        List<SystemdUnitFacts> units = new ArrayList<>();
        for (String block : shown.split("\n\n")) {
            Map<String, String> values = new HashMap<>();
            block.lines()
                    .map(line -> line.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> values.put(pair[0], pair[1]));
            CorosyncSettings unit = new CorosyncSettings(values);
            if (List.of("loaded", "masked").contains(unit.text("LoadState"))) {
                units.add(new SystemdUnitFacts(
                        unit.text("Id").replace(".service", ""),
                        unit.text("ActiveState"),
                        (nowMicros - unit.number("StateChangeTimestampMonotonic")) / 1000,
                        unit.text("Result"),
                        (int) unit.number("ExecMainStatus"),
                        unit.text("UnitFileState").equals("enabled"),
                        unit.text("LoadState").equals("masked"),
                        unit.text("FreezerState").equals("frozen"),
                        unit.text("CPUQuotaPerSecUSec").replace("infinity", "")));
            }
        }
        return units;
    }
}
