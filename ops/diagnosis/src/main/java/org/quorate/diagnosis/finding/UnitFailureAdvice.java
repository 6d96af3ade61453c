package org.quorate.diagnosis.finding;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitResources;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.host.ServiceProblem;

/**
 * Chooses the advice for a failing service by the kind of its cause. Quorate's daemons name that with a code, and the
 * programs of Debian and Proxmox with their messages. A command starts the service only if the cause is gone, or after it has removed it.
 */
final class UnitFailureAdvice {
    private static final String NO_SPACE = "No space left|disk is full";

    private final DoctorCheckContext exam;
    private final UnitFailure failure;
    private final FindingBuilder finding;
    private final RespondingNode node;
    private final String name;

    UnitFailureAdvice(DoctorCheckContext exam, UnitFailure failure, FindingBuilder finding) {
        this.exam = exam;
        this.failure = failure;
        this.finding = finding;
        this.node = failure.node();
        this.name = FixCommandBuilder.name(failure.unit().name());
    }

    void give() {
        boolean isPmxcfs = name.equals(SystemdUnitFacts.FILES);
        if (failure.kind() == UnitFailure.Kind.FAILED && isCauseGone()) {
            requireOtherCausesGone();
            finding.because("that cause is gone")
                    .suggestFix("Start the service again.", UnitCommands.start(node, name));
        } else if (failure.hasCrashedOnce()) {
            requireOtherCausesGone();
            finding.suggestFix(
                    "It has crashed once. Save its log with 'quorate report', and start it again.",
                    UnitCommands.start(node, name));
        } else if (failure.kind() == UnitFailure.Kind.STUCK) {
            look(
                    "Find out what it waits for. This command lists its processes.",
                    "systemctl show -p ControlGroup --value " + name + " | xargs systemd-cgls --no-pager");
        } else if (failure.isOutOfMemory()) {
            giveMemory();
        } else if (isPmxcfs && isNameUnresolved()) {
            look(
                    "Check that the host name is that of the node, and that /etc/hosts gives it the node's own address and no loopback address.",
                    "grep -n . /etc/hostname /etc/hosts");
        } else if (isPmxcfs
                && failure.says(
                        ServiceProblem.DATABASE_DAMAGED,
                        "is malformed|is not a database|missing directory inode|found entry with duplicate name|DB load failed")) {
            replaceDatabase();
        } else if (failure.says(NO_SPACE)) {
            look(
                    "Free some space or inodes. This command shows both.",
                    "df --output=target,avail,pcent,iavail,ipcent -x fuse");
        } else if (isLockedOut() || failure.strayProcess().isPresent()) {
            look(
                    "Another process does the service's job, probably one that was started by hand. End it; this command lists the candidates.",
                    "ps -C " + (isPmxcfs ? ProcessFacts.FILES : name) + " -o pid,unit,lstart,args");
        } else if (isPmxcfs && failure.says(ServiceProblem.CANNOT_MOUNT, "fuse")) {
            freeMountPoint();
        } else if (failure.unit().status() == UnitFailure.CANNOT_LOAD) {
            look(
                    "Reinstall its libraries, and remove stray copies of them. This command lists those that do not come from a package.",
                    "ldconfig -p | sed -n '\\|=> /usr/local|p;\\|=> /opt|p'");
        } else if (failure.says("Can't open logfile")) {
            finding.suggestFix(
                    "Create the directory of the log file on that node, or correct logging.logfile. Then start the service.");
        } else if (failure.says("Address already in use")) {
            look(
                    "Another program has its port. Stop that, or move it. This command lists who listens where.",
                    "ss -tulpn");
        } else if (failure.kind() == UnitFailure.Kind.REFUSED
                || failure.says(ServiceProblem.BAD_ARGUMENTS, "Failed (at step|to (locate|execute|load|set up|spawn))")
                || !failure.details().dropIns().isEmpty()) {
            look(
                    "Correct the unit, or restore what it refers to. This command shows it with its drop-ins.",
                    "systemctl cat --no-pager " + name);
        } else if (name.equals(SystemdUnitFacts.ENGINE)
                && failure.says(ServiceProblem.BAD_CONFIGURATION, "(?i)parse")) {
            finding.suggestFix(
                    "Correct corosync.conf. This command lists all its errors.", FixSteps.CHECK_CONFIG.on(node.id()));
        } else {
            finding.suggestFix(
                    "Remove the cause first, or the service will only fail again. This command shows its log.",
                    FixSteps.journal(name, 100).on(node.id()));
        }
    }

    private void look(String words, String command) {
        finding.suggestFix(words, read(command).on(node.id()));
    }

    private FixStep thenRestart(FixStep repair) {
        return repair.then(Systemctl.RESET_FAILED.of(name), Systemctl.RESTART.of(name))
                .on(node.id());
    }

    private void requireOtherCausesGone() {
        if (name.equals(SystemdUnitFacts.ENGINE)) {
            finding.fixNeeds(AffectedComponent.node(node.id())).fixNeeds(Part.CONF_IN_FORCE.of(node.id()));
        } else if (name.equals(SystemdUnitFacts.FILES)) {
            finding.fixNeeds(AffectedComponent.files(node.id()));
        }
    }

    private boolean isNameUnresolved() {
        return failure.says(ServiceProblem.NODE_NAME_UNRESOLVED, "Unable to (resolve node name|get local IP address)");
    }

    private boolean isLockedOut() {
        return failure.says(
                ServiceProblem.ALREADY_RUNNING, "unable to a(c)?quire pmxcfs lock|instance is already running");
    }

    private boolean isCauseGone() {
        NodeFacts facts = node.facts();
        ServiceFacts services = ServiceFacts.of(facts);
        IdentityFacts identity = facts.identity();
        ConfigFileFacts conf = facts.conf();
        if (isNameUnresolved()) {
            return identity != null
                    && identity.addresses().stream().anyMatch(address -> !address.matches("127\\..*|[0:]+1"));
        }
        if (isLockedOut()) {
            return facts.program(name.equals(SystemdUnitFacts.FILES) ? ProcessFacts.FILES : name)
                            .isEmpty()
                    && !facts.unknown().containsKey(NodeFacts.PROGRAMS);
        }
        if (failure.says(NO_SPACE + "|Read-only file system")) {
            return !facts.disks().isEmpty()
                    && Stream.concat(facts.disks().stream(), services.disks().stream())
                            .noneMatch(disk -> disk.isLowOnSpace()
                                    || disk.isLowOnInodes()
                                    || disk.readOnly()
                                    || !disk.writeError().isEmpty());
        }
        if (name.equals(SystemdUnitFacts.ENGINE)) {
            return conf != null
                    && conf.refusal().isEmpty()
                    && conf.changedMs() > facts.takenMs() - failure.unit().ageMs();
        }
        // It has failed for want of a service that has started since.
        return facts.units().stream()
                .anyMatch(needed -> UnitCommands.dependents(needed.name()).contains(name)
                        && needed.isActive()
                        && needed.ageMs() < failure.unit().ageMs());
    }

    private void giveMemory() {
        UnitResources resources = failure.details().resources();
        if (resources == null || resources.memoryLimitBytes() == 0) {
            look(
                    "Free some memory on that node. This command lists the largest processes.",
                    "ps -eo rss,pid,comm --sort=-rss | head");
        } else {
            finding.suggestFix(
                    "Remove the service's memory limit.",
                    thenRestart(Systemctl.SET_PROPERTY.of(name, "MemoryMax=infinity MemoryHigh=infinity"))
                            .losing("the limit, which protects the node's other programs"));
        }
    }

    private void replaceDatabase() {
        ConfigFileFacts conf = node.facts().conf();
        Optional<RespondingNode> source = exam.nodes().stream()
                .filter(other -> other.id() != node.id()
                        && other.facts().isTreeWritable()
                        && other.facts().isQuorate())
                .filter(other -> Stream.ofNullable(other.facts().ring())
                        .anyMatch(ring -> ring.members().contains(node.id())
                                && ring.groups()
                                        .getOrDefault(RingFacts.TREE_GROUP, List.of())
                                        .contains(other.id())))
                .findFirst();
        // Without a valid corosync.conf, a new database would start empty and in local mode.
        if (source.isEmpty() || conf == null || !conf.refusal().isEmpty()) {
            finding.suggestFix(
                    "Do not delete /var/lib/pve-cluster/config.db: no member is known to have the files. Bring back a node that"
                            + " has them and run the doctor again, or restore a backup as 'quorate fs restore --help' describes.");
            return;
        }
        finding.because(source.get() + " has the files, and quorum")
                .suggestFix(
                        "Move the damaged database aside. pmxcfs then copies the files from the other nodes.",
                        thenRestart(
                                        Systemctl.STOP
                                                .of(name)
                                                .then(
                                                        change(
                                                                "aside=$(mktemp -d /var/lib/pve-cluster/damaged.XXXXXX)"
                                                                        + " && find /var/lib/pve-cluster -maxdepth 1 \\( -name \"config.db*\" -o -name changes \\) -exec mv -t \"$aside\" {} +")))
                                .losing(
                                        "changes that only this node had; its old files stay in /var/lib/pve-cluster/damaged.*"));
    }

    private void freeMountPoint() {
        if (failure.says("/dev/fuse|device not found|libfuse")) {
            look(
                    "pmxcfs needs FUSE: load the kernel module fuse or give the container /dev/fuse, and install fuse3.",
                    "grep fuse /proc/filesystems /proc/misc; ls -l /dev/fuse");
        } else if (failure.says("not empty")) {
            look(
                    "Something has written to /etc/pve while it was not mounted. Move those files elsewhere; this command lists them.",
                    "ls -lAR /etc/pve");
        } else if (failure.says("not connected|stale mount")) {
            finding.suggestFix(
                    "Remove the mount that a killed pmxcfs has left.", thenRestart(change("umount -l /etc/pve")));
        } else {
            look(
                    "/etc/pve must be a directory on which nothing else is mounted. This command shows what is there.",
                    "grep /etc/pve /proc/mounts; ls -ld /etc/pve");
        }
    }
}
