package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.ha.HaException;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.store.Members;
import org.quorate.ha.store.PveMount;
import org.quorate.ha.store.PveStore;
import org.quorate.management.ha.ManagedMountPoint;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.spi.CorosyncControl;

/**
 * The safety decisions of the packages' scripts. Only the scripts of the same release call them, but the daemons that they ask may be
 * Proxmox's or those of another release.
 */
record PackageHooks(ClusterFileSystem files) {
    static final String COMMAND = "package-hook";

    static int run(List<String> words) throws CommandFailure {
        try {
            if (words.equals(List.of("can-be-spared"))) {
                CorosyncControl ring = LinuxManagedHost.INSTANCE.ring();
                return CorosyncControl.canBeSpared(ring.votes(), ring.memberVotes()) ? ExitCode.OK : ExitCode.ERROR;
            }
            if (words.size() == 2 && words.getFirst().equals("lease-obstacle")) {
                at(Path.of(words.getLast())).leaseObstacle().ifPresent(System.out::println);
                return ExitCode.OK;
            }
        } catch (IOException | HaException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
        throw new CommandFailure(ExitCode.USAGE, COMMAND + " takes can-be-spared or lease-obstacle DIRECTORY");
    }

    static PackageHooks at(Path mount) {
        ManagedHost host = LinuxManagedHost.INSTANCE;
        return new PackageHooks(new PveMount(new ManagedMountPoint(host.files(), mount, host.random())));
    }

    /**
     * Returns why a node may hold a lease or take one. If Proxmox's manager started here and became master, it would recover the guests
     * of an isolated node after 60 s, while that node's lease still lets them run.
     */
    Optional<String> leaseObstacle() throws IOException {
        Members before = members();
        // A node announces its lease before it uses it, so the file of an absent node counts too.
        for (Members.Node node : before.nodes()) {
            try {
                if (report(PveStore.lrmStatusPath(node.name()))
                        .filter(guard -> guard.state().isLeased())
                        .isPresent()) {
                    return Optional.of("node " + node.name() + " may still have a lease");
                }
            } catch (HaException unreadable) {
                return Optional.of("node " + node.name() + " may still have a lease (" + unreadable.getMessage() + ')');
            }
        }
        if (!read(SectionFormat.RESOURCES).sections().isEmpty()
                && report(PveMount.LOCAL_LINK + "/lrm_status")
                        .map(GuardReport::lease)
                        .isPresent()) {
            return Optional.of("the HA manager of this node has not told the others to give up their leases");
        }
        // If this node had no quorum before or after the reads above, its files may lack a lease that the majority has
        // granted.
        return before.isInQuorateCluster() && members().isInQuorateCluster()
                ? Optional.empty()
                : Optional.of("this node has no quorum, and cannot know which nodes have a lease");
    }

    private Members members() throws IOException {
        return Members.parse(files.read(Members.FILE).orElseThrow(() -> new IOException(Members.FILE + " is missing")));
    }

    private Optional<GuardReport> report(String path) {
        return files.read(path).map(text -> LrmStatusJson.parse(text).guard());
    }

    private SectionFile read(SectionFormat format) {
        return format.parse(files.read(format.path()).orElse(""), _ -> {});
    }
}
