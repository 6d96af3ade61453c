package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.ClusterId;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeReport;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.posix.file.ExclusiveFileLock;

/**
 * Replaces a database with a backup.
 *
 * @param database the database to replace
 * @param newerThan the version that the restored tree must exceed; null keeps the backup's version
 */
public record BackupRestorer(Path database, @Nullable Long newerThan) {
    private static final DateTimeFormatter MARK = DateTimeFormatter.ofPattern("'.before-restore-'yyyyMMdd-HHmmss");

    /** Connects to the process that is using the database. */
    public interface LiveTreeConnector {
        /** Returns that process's tree, or null if the process does not respond. */
        @Nullable
        TreeView connect() throws IOException, RefusedException;
    }

    /**
     * Describes what a restore would change.
     *
     * @throws RefusedException if the backup is damaged; the message gives the reason and the fix
     */
    public List<String> dryRun(Path backup, LiveTreeConnector connector) throws IOException, RefusedException {
        try (DatabaseTreeView backedUp = DatabaseTreeView.readBackup(backup)) {
            PmxcfsStateDirectory state = PmxcfsStateDirectory.of(database);
            try (ExclusiveFileLock lock = state.lock()) {
                if (lock != null) {
                    return compared(state, backedUp);
                }
            }
            try (TreeView now = connector.connect()) {
                if (now == null) {
                    throw state.isInUse();
                }
                List<String> lines = compared(now, backedUp);
                lines.add("pmxcfs is using " + database + ": stop it before the restore.");
                return lines;
            }
        }
    }

    private List<String> compared(PmxcfsStateDirectory state, DatabaseTreeView then)
            throws IOException, RefusedException {
        if (!state.hasDatabase()) {
            return List.of(summary(null, then.report()));
        }
        try (TreeView now = DatabaseTreeView.read(state.database())) {
            return compared(now, then);
        } catch (RefusedException damaged) {
            return List.of(
                    "Cannot compare with the current database: " + damaged.getMessage(), summary(null, then.report()));
        }
    }

    private List<String> compared(TreeView now, DatabaseTreeView backup) throws IOException, RefusedException {
        TreeView then = keepingId(Identity.of(now), backup);
        List<String> lines = new ArrayList<>(TreeDifferences.between(now, then));
        lines.add(summary(now.report(), then.report()));
        return lines;
    }

    /** A tree's valid cluster ID, if it has one, and whether it has a {@code corosync.conf}. */
    private record Identity(@Nullable ClusterId id, boolean isInCluster) {
        static final Identity UNKNOWN = new Identity(null, false);

        static Identity of(TreeView view) throws IOException, RefusedException {
            String path = ClusterId.PATH.toString();
            List<String> files = view.list("").stream()
                    .filter(line -> !line.isDirectory())
                    .map(Listing.Line::path)
                    .toList();
            return new Identity(
                    files.contains(path) ? ClusterId.parse(view.read(path)).orElse(null) : null,
                    files.contains("corosync.conf"));
        }
    }

    private static Identity identityOf(PmxcfsStateDirectory state) {
        try (TreeView now = DatabaseTreeView.read(state.database())) {
            return Identity.of(now);
        } catch (IOException | RefusedException missingOrDamaged) {
            // Such a database is the usual reason for a restore.
            return Identity.UNKNOWN;
        }
    }

    /**
     * A rollback of a running cluster keeps its ID, and so does a backup that has none. Otherwise the backup's ID returns, because the
     * current one may only be what a new installation has generated.
     */
    private DatabaseTreeView keepingId(Identity now, DatabaseTreeView backup) throws IOException, RefusedException {
        Identity then = Identity.of(backup);
        ClusterId id = now.id();
        boolean isKept = now.isInCluster() == then.isInCluster() && (newerThan != null || then.id() == null);
        return isKept && id != null && !id.equals(then.id()) ? backup.with(id) : backup;
    }

    private static String summary(@Nullable TreeReport now, TreeReport then) {
        return "version %s, %d entries, %d bytes would replace %s"
                .formatted(
                        Long.toUnsignedString(then.version()),
                        then.entries(),
                        then.bytes(),
                        now == null
                                ? "the current database"
                                : "version %s, %d entries, %d bytes"
                                        .formatted(Long.toUnsignedString(now.version()), now.entries(), now.bytes()));
    }

    /**
     * Restores the backup.
     *
     * @param now the time used to name the saved files
     * @return lines that describe what was done and what the operator should know
     * @throws RefusedException if a process is using the database, or the backup is damaged; the message gives the
     *     reason and the fix
     */
    public List<String> run(Path backup, LocalDateTime now) throws IOException, RefusedException {
        return run(backup, now, new RestoreFileOperations());
    }

    List<String> run(Path backup, LocalDateTime now, RestoreFileOperations names) throws IOException, RefusedException {
        PmxcfsStateDirectory state = PmxcfsStateDirectory.of(database);
        try (ExclusiveFileLock lock = state.lock()) {
            if (lock == null) {
                throw state.isInUse();
            }
            TreeSnapshot tree = raised(keepingId(identityOf(state), DatabaseTreeView.readBackup(backup)), now);
            TreeReport report = BackupWriter.write(tree, state.fresh());
            boolean replaced = state.hasDatabase();
            Path kept = replace(state, now.format(MARK), names);
            List<String> lines = new ArrayList<>();
            lines.add("restored version %s, %d entries, %d bytes, checksum %s"
                    .formatted(
                            Long.toUnsignedString(report.version()),
                            report.entries(),
                            report.bytes(),
                            report.checksum()));
            if (replaced) {
                lines.add("the previous database is saved as " + kept);
            }
            if (tree.entries().stream().anyMatch(BackupRestorer::isCorosyncConf)) {
                lines.addAll(inACluster(report));
            }
            return lines;
        }
    }

    private static Path replace(PmxcfsStateDirectory state, String mark, RestoreFileOperations names)
            throws IOException {
        try {
            return state.replace(mark, names);
        } catch (IOException e) {
            if (!Files.exists(state.fresh())) {
                throw e;
            }
            throw new IOException(
                    "the restore is incomplete: " + e.getMessage()
                            + "\nFix that and run the restore again; until then pmxcfs will not start.",
                    e);
        }
    }

    private static boolean isCorosyncConf(Entry entry) {
        return entry.parent() == Entry.ROOT_INODE
                && !entry.isDirectory()
                && entry.name().toString().equals("corosync.conf");
    }

    private List<String> inACluster(TreeReport report) {
        String version = Long.toUnsignedString(report.version());
        return newerThan == null
                ? List.of(
                        "This node is in a cluster. If a running node has a database version above " + version
                                + ", this node copies that database when it joins,",
                        "and the restored files are lost. To prevent that, stop pmxcfs on all nodes and restore on each, or use"
                                + " --newer-than (see 'quorate fs restore --help').")
                : List.of("This node is in a cluster. Nodes with a database version below " + version
                        + " copy the restored files when this node joins. Start pmxcfs here to make that happen.");
    }

    /** Returns the tree to store, with its version raised if that was requested. */
    private TreeSnapshot raised(DatabaseTreeView backup, LocalDateTime now) throws RefusedException {
        if (newerThan == null) {
            return backup.snapshot();
        }
        int mtime = (int) now.atZone(ZoneId.systemDefault()).toEpochSecond();
        return backup.withVersionAbove(newerThan, mtime).snapshot();
    }
}
