package org.quorate.ha.replay;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.HaStore;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.OffConfirmation;

/** The files of Proxmox's simulator, as the daemons of one node see them. */
record ReplayStore(Hardware hardware, Hardware.Machine machine) implements HaStore {
    private void requireMounted() {
        if (machine.failing.contains("rw")) {
            throw new HaException("cfs connection refused - not mounted?");
        }
    }

    @Override
    public ManagerStatus readManagerStatus() {
        requireMounted();
        return ManagerStatusJson.parse(hardware.managerStatus);
    }

    @Override
    public void writeManagerStatus(ManagerStatus status) {
        requireMounted();
        hardware.managerStatus = ManagerStatusJson.format(status);
    }

    @Override
    public LrmStatus readLrmStatus(String node) {
        requireMounted();
        return LrmStatusJson.parse(hardware.lrmStatus.getOrDefault(node, ""));
    }

    @Override
    public void writeLrmStatus(String node, LrmStatus status) {
        requireMounted();
        hardware.lrmStatus.put(node, LrmStatusJson.format(status));
    }

    static Section section(String sid, SortedMap<String, String> properties) {
        return new Section(ServiceIds.type(sid), ServiceIds.name(sid), properties)
                .with("state", properties.getOrDefault("state", "disabled"));
    }

    @Override
    public Resources readResources() {
        requireMounted();
        SortedMap<String, Resource> resources = new TreeMap<>();
        hardware.services.forEach(
                (sid, properties) -> resources.put(sid, Resource.of(section(sid, properties), properties.get("node"))));
        // The simulator's resources have no digest, so a change of them does not make the master compile the rules
        // again.
        return new Resources(resources, "");
    }

    @Override
    public SectionFile readRules() {
        requireMounted();
        return SectionFormat.RULES.parse(hardware.rules, _ -> {});
    }

    @Override
    public Groups readGroups() {
        requireMounted();
        return new Groups(SectionFormat.GROUPS.parse(hardware.groups, _ -> {}));
    }

    @Override
    public HaSettings readSettings() {
        return hardware.settings;
    }

    @Override
    public List<String> takeCommands() {
        requireMounted();
        List<String> commands = List.copyOf(hardware.commands);
        hardware.commands.clear();
        return commands;
    }

    @Override
    public boolean hasCommands() {
        requireMounted();
        return !hardware.commands.isEmpty();
    }

    /** Proxmox's scenarios have no checks. */
    @Override
    public void dropCheck(String sid) {}

    @Override
    public void requestStopped(String sid) {
        requireMounted();
        hardware.service(sid).put("state", "stopped");
    }

    @Override
    public void addRulesOf(Groups groups) {
        hardware.rules = groups.permanentRules(
                        readRules(), readResources().bySid().values())
                .text();
    }

    @Override
    public void ungroupResources(Groups groups) {
        hardware.services.replaceAll((sid, properties) ->
                new TreeMap<>(groups.ungrouped(section(sid, properties)).properties()));
    }

    @Override
    public void deleteGroups() {
        hardware.groups = "";
    }

    @Override
    public Optional<String> removeGuestLock(String sid, String node, Set<String> kinds) {
        for (String kind : kinds) {
            if (hardware.unlock(sid, kind)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    @Override
    public void moveGuest(String sid, String from, String to) {
        if (!hardware.service(sid).replace("node", from, to)) {
            throw new HaException("service '" + sid + "' is not on node '" + from + "'");
        }
    }

    @Override
    public SortedMap<String, OffConfirmation> readConfirmations() {
        // Proxmox's simulator has no command that confirms a node to be off.
        requireMounted();
        return new TreeMap<>();
    }

    @Override
    public void removeConfirmations(Set<String> nodes) {
        throw new IllegalStateException("there is no confirmation to remove");
    }
}
