package org.quorate.management.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.store.Members;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.host.QuorateNodes;
import org.quorate.management.spi.FileAccess;

/**
 * Keeps a list in {@code /etc/pve} of the units that something on this node can start by itself. A node that is off cannot be asked, and would
 * start such a unit at boot, before it learns that HA has taken the unit over.
 */
public final class BootUnits {
    private static final String DIRECTORY = "priv/boot-units/";

    /** systemd replaces the directories of its generators in here at each reload, such as the one of {@code systemctl enable}. */
    private static final Path SYSTEMD = Path.of("/run/systemd");

    private static final String QUERY = "systemctl show --all --value -pWants,Requires,BindsTo,Upholds,Triggers *";

    private final ManagedHost managedHost;
    private Optional<FileTime> listedReload = Optional.empty();
    private String listedUnits = "";

    public BootUnits(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /** Returns whether the node's list shows that it starts neither the unit nor a part. Without Quorate, nothing keeps the list current. */
    static boolean excludes(ClusterFileSystem files, String node, String unit, List<String> parts) {
        // systemctl quotes a name with a backslash, so the list lacks it.
        return !unit.contains("\\")
                && files.read(QuorateNodes.PATH + '/' + node).isPresent()
                && files.read(DIRECTORY + node)
                        .filter(list -> list.lines().noneMatch(line -> line.equals(unit) || parts.contains(line)))
                        .isPresent();
    }

    /** Updates the list after a reload or a restore. A node that is alone waits, because its peer would take a write for newer files. */
    public void publish() throws IOException {
        FileAccess files = managedHost.files();
        Path list = EtcPve.ROOT.resolve(DIRECTORY + managedHost.name());
        Optional<FileTime> reload = files.status(SYSTEMD, true).map(FileAccess.Status::mtime);
        if (reload.isEmpty() || (reload.equals(listedReload) && listedUnits.equals(files.text(list)))) {
            return;
        }
        Members members = managedHost.etcPve().members();
        if (!members.isInQuorateCluster()
                || Collections.frequency(members.presence().values(), true) < 2
                || !files.exists(QuorateNodes.entry(managedHost.name()))
                || !managedHost.pmxcfs().awaitedNodes().isEmpty()) {
            return;
        }
        byte[] pulled = managedHost.programs().output(new byte[0], QUERY.split(" "));
        String units = Stream.of(new String(pulled, UTF_8).split("\\s+"))
                .filter(unit -> unit.endsWith(".service"))
                .sorted()
                .distinct()
                .collect(Collectors.joining("\n", "", "\n"));
        if (!units.equals(files.text(list))) {
            managedHost.etcPve().write(list, units);
        }
        listedReload = reload;
        listedUnits = units;
    }
}
