package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.stream.Stream;

/** Says which clusters have the program of a command. */
public enum FixTool {
    /** Every node has it. */
    SYSTEM,
    /** It is a command of pvecm or ha-manager that Proxmox VE has too, with these options. */
    PROXMOX,
    /** It needs Quorate's package. */
    QUORATE,
    /** It needs Quorate's package, and addresses a local cluster with an option at its end. */
    CLUSTER,
    /** It is quorate-doctor, which is installed only on the node that runs it. */
    STANDALONE;

    public FixStep read(String line) {
        return new FixStep.Command(this, line, List.of());
    }

    public FixStep change(String line, FixEffect... effects) {
        return new FixStep.Command(
                this,
                line,
                Stream.concat(Stream.of(FixEffect.General.CHANGES), Stream.of(effects))
                        .toList());
    }
}
