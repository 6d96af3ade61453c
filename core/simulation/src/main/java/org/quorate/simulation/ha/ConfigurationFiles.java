package org.quorate.simulation.ha;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.Map;

/** The copies of corosync.conf. A newer version reaches a machine through its file system, or from a peer when its cluster daemon starts. */
final class ConfigurationFiles {
    private final HaSimulation all;
    private final Map<String, CorosyncConf> parsed = new HashMap<>();
    private final Map<HaMachine, CorosyncConf> original = new HashMap<>();
    private final Map<HaMachine, CorosyncConf> local = new HashMap<>();
    private CorosyncConf newest;
    private boolean isEdited;

    ConfigurationFiles(HaSimulation all) {
        this.all = all;
        all.machines()
                .forEach(machine -> original.put(machine, parse(machine.node().configurationFile())));
        local.putAll(original);
        newest = originalOf(all.machines().getFirst());
    }

    private CorosyncConf parse(String text) {
        return parsed.computeIfAbsent(text, _ -> {
            CorosyncConf conf = CorosyncConf.parse(
                    text, all.machines().getFirst().node().configuration().totem());
            all.files().onNodeList(conf.nodeIds());
            return conf;
        });
    }

    /** Returns the version that says which machines belong to the cluster. At first, that is the file of the first node. */
    CorosyncConf newest() {
        return newest;
    }

    CorosyncConf originalOf(HaMachine machine) {
        return requireNonNull(original.get(machine));
    }

    /** Returns the copy that the machine's cluster daemon reads. */
    CorosyncConf localOf(HaMachine machine) {
        return requireNonNull(local.get(machine));
    }

    /** Returns the copy in the machine's {@code /etc/pve}. */
    CorosyncConf sharedOf(HaMachine machine) {
        String text = isEdited ? machine.peek(CorosyncConf.PATH) : null;
        return text == null ? originalOf(machine) : parse(text);
    }

    void publish(SimulatedMount mount, String text) {
        isEdited = true;
        mount.write(CorosyncConf.PATH, text);
    }

    /** Lets each file system install a newer version and reload its cluster daemon. */
    void distribute() {
        for (HaMachine machine : all.machines()) {
            if (isEdited && machine.canWork() && install(machine, sharedOf(machine))) {
                all.schedule(0, machine.node()::reload);
                if (!localOf(machine).hasDevice()) {
                    all.devices().ifPresent(devices -> devices.remove(machine.nodeId()));
                }
            }
        }
    }

    /** Fetches the newest version that a peer has, and returns whether the cluster daemon can start with it. */
    boolean catchUp(HaMachine machine) {
        for (HaMachine peer : all.machines()) {
            if (peer.hasPower() && WorkingGroup.areLinked(all.cluster(), machine, peer)) {
                install(machine, localOf(peer));
            }
        }
        return localOf(machine).lists(machine.nodeId());
    }

    private boolean install(HaMachine machine, CorosyncConf conf) {
        if (conf.version() <= localOf(machine).version()) {
            return false;
        }
        all.note(machine.nodeId(), "installs version " + conf.version() + " of corosync.conf");
        local.put(machine, conf);
        machine.node().writeConfigurationFile(conf.text());
        newest = conf.version() > newest.version() ? conf : newest;
        return true;
    }
}
