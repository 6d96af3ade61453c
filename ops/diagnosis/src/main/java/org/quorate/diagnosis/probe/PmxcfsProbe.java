package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.fact.TrustFacts;
import org.quorate.ha.store.Members;
import org.quorate.host.StandardPaths;
import org.quorate.posix.process.UnixAccounts;

/**
 * Inspects the cluster file system through its mount, so it works with both Quorate's pmxcfs and that of Proxmox VE.
 */
public final class PmxcfsProbe {
    private static final String SEPARATOR = "\0";
    private static final int PARTS = 11;
    private static final int MAX_HIDDEN = 5;
    private static final Duration SILENCE = Duration.ofMillis(1100);

    /** Tests whether the mount answers. It applies the timeout itself, because a new JVM is slow to start a process. */
    private static final String FIRST_ACCESS = """
        timeout 1.2 cat "$0/.members" >/dev/null || { [ $? = 124 ] && echo silent; exit; }
        """;

    /**
     * The script that reads the mount. The mode of the link {@code local} shows whether the node has quorum. Files that
     * are missing or unreadable for this user are skipped.
     */
    private static final String SCRIPT = """
            cd "$0" && stat -c %A local && printf '\\0' && cat .members || exit
            printf '\\0'; tr '\\0' ' ' <corosync.conf
            printf '\\0'; find nodes -mindepth 1 -maxdepth 1 ! -name '.*' -printf '%f/'
            printf '\\0'; cat .vmlist
            printf '\\0'; [ -f priv/joining ] && tr '\\0' ' ' <priv/joining
            printf '\\0'; for file in ha/resources.cfg ha/quorate-resources.cfg; do [ -s $file ] && echo $file; done
            printf '\\0'; [ -f priv/rolling.json ] && tr '\\0' ' ' <priv/rolling.json
            """ + MountReading.SCRIPT + "true";

    /**
     * The state of the file system.
     *
     * @param hasHaServices whether a list of HA services exists and is not empty
     */
    record Reading(PmxcfsFacts facts, boolean hasHaServices, Members members) {}

    private PmxcfsProbe() {}

    static Optional<Reading> read(NodePaths nodePaths, ProbeDeadline probeDeadline) throws IOException {
        ProcAndSysFiles.Mounted mount = ProcAndSysFiles.mountOf(nodePaths.mount());
        boolean isMounted = mount.point().equals(nodePaths.mount().toString())
                && mount.type().startsWith("fuse");
        if (!isMounted) {
            // A local cluster runs without a mount where FUSE is unavailable.
            return nodePaths.localNode() == null && Files.exists(nodePaths.database())
                    ? Optional.of(notMounted(nodePaths))
                    : Optional.empty();
        }
        if (ProbeSubprocess.isStuckOn(nodePaths.mount().toString())) {
            return Optional.of(closed(nodePaths, PmxcfsFacts.State.SILENT));
        }
        try {
            return Optional.of(inspect(nodePaths, probeDeadline));
        } catch (IOException failed) {
            if (String.valueOf(failed.getMessage()).contains("not connected")) {
                return Optional.of(closed(nodePaths, PmxcfsFacts.State.STALE));
            }
            throw failed;
        }
    }

    static Reading inspect(NodePaths nodePaths, ProbeDeadline probeDeadline) throws IOException {
        String mount = nodePaths.mount().toString();
        ProbeDeadline silence = probeDeadline.after(SILENCE);
        String told = ProbeSubprocess.output(probeDeadline.less(100), "sh", "-c", FIRST_ACCESS + SCRIPT, mount);
        if (told.equals("silent\n")) {
            // The script's timeout runs in real time, in which an overloaded machine may not have run pmxcfs at all.
            if (silence.isOver() || !answers(mount, silence)) {
                return closed(nodePaths, PmxcfsFacts.State.SILENT);
            }
            told = ProbeSubprocess.output(probeDeadline.less(100), "sh", "-c", SCRIPT, mount);
        }
        return open(nodePaths, told.split(SEPARATOR, PARTS), probeDeadline);
    }

    private static boolean answers(String mount, ProbeDeadline deadline) throws IOException {
        try {
            // The shell must not replace itself, because only its children are remembered if they hang.
            String _ = ProbeSubprocess.output(deadline, "sh", "-c", "cat \"$0/.members\"; exit", mount);
            return true;
        } catch (ProbeDeadline.DeadlineExceededException silent) {
            return false;
        }
    }

    /** Returns a file, by its path below the mount. A child process reads it, because the mount may hang. */
    public static String fileOf(NodePaths nodePaths, ProbeDeadline probeDeadline, String name) throws IOException {
        String mount = nodePaths.mount().toString();
        if (ProbeSubprocess.isStuckOn(mount)) {
            throw new IOException(mount + " does not answer");
        }
        // A process that hangs is remembered by its last argument, which is therefore the mount.
        return ProbeSubprocess.output(
                probeDeadline, "sh", "-c", "cd \"$2\" && [ -f \"$1\" ] && exec cat -- \"$1\"", "-", name, mount);
    }

    private static Reading open(NodePaths nodePaths, String[] parts, ProbeDeadline probeDeadline) throws IOException {
        if (parts.length != PARTS) {
            throw new IOException("a file in " + nodePaths.mount() + " could not be read");
        }
        Map<String, Boolean> online = new TreeMap<>();
        Members members = Members.parse(parts[1]);
        members.nodes().forEach(node -> online.put(node.name(), node.isOnline()));
        Map<String, Integer> guests = new TreeMap<>();
        // The names are separated by slashes, because they may contain newlines.
        Stream.of(parts[3].split("/")).filter(name -> !name.isEmpty()).forEach(name -> guests.put(name, 0));
        FactsJson.MAPPER
                .readTree(parts[4])
                .path("ids")
                .forEach(guest -> guests.merge(guest.path("node").asText(), 1, Integer::sum));
        ConfigFileProbe.Parsed conf = ConfigFileProbe.parse(parts[2]);
        PmxcfsFacts facts = tree(
                nodePaths,
                parts[0].startsWith("lrw") ? PmxcfsFacts.State.WRITABLE : PmxcfsFacts.State.READ_ONLY,
                conf.settings(),
                online,
                guests,
                parts[5].split(" ")[0]);
        MountReading details = MountReading.parse(parts[8], parts[9], parts[10]);
        boolean isMachine = nodePaths.localNode() == null;
        Optional<PmxcfsHealthQuery.Answer> health = isMachine
                        && nodePaths.mount().equals(StandardPaths.ETC_PVE)
                ? PmxcfsHealthQuery.ask(StandardPaths.PMXCFS_RUN.resolve("control.sock"), probeDeadline.less(50))
                : Optional.empty();
        boolean isLocal = facts.state() == PmxcfsFacts.State.WRITABLE && members.cluster() == null;
        MountFacts view = new MountFacts(
                members.localNode(),
                isLocal,
                isLocal && isMachine ? localModePid() : 0,
                details.confChangedMs(),
                conf.error().strip().replace(ConfigFileProbe.NOWHERE, nodePaths.mount() + "/corosync.conf"),
                details.draft(),
                details.usage(),
                details.largeFiles(),
                details.locks(),
                health.map(PmxcfsHealthQuery.Answer::hidden).orElse(""),
                details.markedOff());
        TrustFacts trust = isMachine && UnixAccounts.effectiveUser() == 0
                ? TrustProbe.withSshClient(
                        TrustProbe.read(details.files(), nodePaths.mount(), Path.of("/")), Path.of("/"), probeDeadline)
                : null;
        return new Reading(
                facts.with(
                        view,
                        health.map(PmxcfsHealthQuery.Answer::replication).orElse(null),
                        trust,
                        RollingFileParser.parse(parts[7])),
                !parts[6].isEmpty(),
                members);
    }

    /** Looks at every pmxcfs, because the service may be starting another one beside it again and again. */
    private static long localModePid() {
        Path proc = Path.of("/proc");
        String network = ProcAndSysFiles.target(proc.resolve("self/ns/net"));
        return ProcAndSysFiles.names(proc).stream()
                .filter(pid -> Character.isDigit(pid.charAt(0))
                        && ProcAndSysFiles.text(proc.resolve(pid, "comm")).equals(ProcessFacts.FILES))
                .filter(pid -> isLocalMode(ProcAndSysFiles.text(proc.resolve(pid, "cmdline")))
                        && ProcessProbe.isTrusted(proc.resolve(pid), 0)
                        && List.of("", network).contains(ProcAndSysFiles.target(proc.resolve(pid, "ns/net"))))
                .mapToLong(Long::parseLong)
                .findFirst()
                .orElse(0);
    }

    /** A process with a mount point of its own does not serve /etc/pve. */
    static boolean isLocalMode(String commandLine) {
        List<String> words = List.of(commandLine.split(SEPARATOR));
        return words.stream().anyMatch(word -> word.matches("--local|-[df]*l[dfl]*"))
                && words.stream().noneMatch(word -> word.matches("--mount(=.*)?|--no-mount"));
    }

    private static Reading notMounted(NodePaths nodePaths) {
        String hidden = TextFormatting.all(ProcAndSysFiles.names(nodePaths.mount()).stream()
                .limit(MAX_HIDDEN)
                .toList());
        // The names are those of the mounted files if pmxcfs has started in the meantime.
        boolean isStillOff = !ProcAndSysFiles.mountOf(nodePaths.mount()).type().startsWith("fuse");
        MountFacts view = new MountFacts(
                "", false, 0, 0, "", null, null, Map.of(), Map.of(), isStillOff ? hidden : "", List.of());
        return new Reading(
                closed(nodePaths, PmxcfsFacts.State.NOT_MOUNTED).facts().with(view, null, null, null),
                false,
                Members.NONE);
    }

    private static Reading closed(NodePaths nodePaths, PmxcfsFacts.State state) {
        return new Reading(tree(nodePaths, state, CorosyncSettings.NONE, Map.of(), Map.of(), ""), false, Members.NONE);
    }

    private static PmxcfsFacts tree(
            NodePaths nodePaths,
            PmxcfsFacts.State state,
            CorosyncSettings settings,
            Map<String, Boolean> online,
            Map<String, Integer> guests,
            String joining) {
        Path directory = nodePaths.filesDirectory();
        boolean isReadable = Files.exists(nodePaths.database());
        return new PmxcfsFacts(
                nodePaths.mount().toString(),
                state,
                settings,
                online,
                guests,
                joining,
                Files.exists(directory.resolve("join.json")),
                nodePaths.localNode() == null && isChanging(),
                isReadable ? nodePaths.database().toFile().length() : -1,
                isReadable ? journalBytes(directory) : -1,
                keptTrees(nodePaths));
    }

    /** Counts the files that pmxcfs wrote before it lost a merge. A user who may not list the directory sees none. */
    static int keptTrees(NodePaths nodePaths) {
        Pattern kept = Pattern.compile(
                Pattern.quote(nodePaths.database().getFileName() + ".conflict-") + "\\d+-\\w+-common-\\d+");
        return (int) ProcAndSysFiles.names(nodePaths.filesDirectory()).stream()
                .filter(kept.asMatchPredicate())
                .count();
    }

    /**
     * Returns whether a command or the service holds the machine's pvecm lock. The lock file is not opened, because
     * closing it would release a lock that this process holds.
     */
    private static boolean isChanging() {
        try {
            String inode = ":" + Files.getAttribute(StandardPaths.PVECM_LOCK, "unix:ino") + ' ';
            return ProcAndSysFiles.text(Path.of("/proc/locks")).contains(inode) || ProcessProbe.runs("pvecm");
        } catch (IOException noLock) {
            return ProcessProbe.runs("pvecm");
        }
    }

    private static long journalBytes(Path directory) {
        Path journal = directory.resolve("changes");
        return ProcAndSysFiles.names(journal).stream()
                .mapToLong(name -> journal.resolve(name).toFile().length())
                .sum();
    }
}
