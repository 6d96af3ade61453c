package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.ha.store.PveStore;

/** The operator's backup of {@code /etc/pve}, which is copied back into the running cluster without any of the checks of a command. */
public final class Backup {
    /** What is copied back. */
    public enum Scope {
        /** Only {@code ha/manager_status}. */
        STATUS,
        /** All files that the managers write. */
        HA,
        /** Those files, and the guests' files, which return to their former nodes. */
        ALL
    }

    private final HaSimulation all;
    private final Map<String, String> files = new TreeMap<>();
    private final Map<ModelService, HaMachine> homes = new LinkedHashMap<>();

    Backup(HaSimulation all) {
        this.all = all;
    }

    /** Replaces the backup with the files of a node that has quorum, if there is one. */
    public void take() {
        all.machines().stream().filter(HaMachine::hasQuorum).findFirst().ifPresent(this::takeFrom);
    }

    private void takeFrom(HaMachine source) {
        List<String> paths =
                new ArrayList<>(List.of(PveStore.MANAGER_STATUS, PveStore.CONFIRMATIONS, "ha/master_term"));
        all.machines().forEach(machine -> paths.add("nodes/" + machine.name() + "/lrm_status"));
        files.clear();
        paths.forEach(path -> Optional.ofNullable(source.peek(path)).ifPresent(text -> files.put(path, text)));
        all.services().forEach(service -> homeOf(service, source).ifPresent(home -> homes.put(service, home)));
    }

    private Optional<HaMachine> homeOf(ModelService guest, HaMachine reader) {
        return all.machines().stream()
                .filter(each -> reader.peek(guest.configurationOn(each)) != null)
                .findFirst();
    }

    /** Copies files back. Nothing happens without a backup. */
    public void restore(Scope scope) {
        Map<String, String> chosen = new TreeMap<>(files);
        chosen.keySet().removeIf(path -> scope == Scope.STATUS && !path.equals(PveStore.MANAGER_STATUS));
        if (chosen.isEmpty()) {
            return;
        }
        all.threads()
                .start(() -> all.operator().attempt((mount, _) -> {
                    all.hazards().onOldFiles(UnsafeSchedule.RESTORED_BACKUP);
                    chosen.forEach(mount::write);
                    if (scope == Scope.ALL) {
                        new LinkedHashMap<>(homes).forEach((guest, home) -> moveBack(mount, guest, home));
                    }
                }));
    }

    private void moveBack(SimulatedMount mount, ModelService guest, HaMachine home) {
        homeOf(guest, mount.machine())
                .filter(present -> present != home)
                .ifPresent(present -> mount.rename(guest.configurationOn(present), guest.configurationOn(home)));
    }
}
