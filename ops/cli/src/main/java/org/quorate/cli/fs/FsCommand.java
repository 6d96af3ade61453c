package org.quorate.cli.fs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.command.HelpCommand;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.pmxcfs.backup.BackupRestorer;
import org.quorate.pmxcfs.backup.BackupWriter;
import org.quorate.pmxcfs.backup.TreeImportExport;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.control.ClusterLockHolder;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate fs}: accesses the cluster file system without its mount. */
@Command(
        name = "fs",
        description = {
            "Read and change the cluster file system (/etc/pve) without using its mount.",
            "The commands use the running pmxcfs of this machine."
                    + " ls, cat, log, show, export, backup and verify can also read" + " a database file (--database)."
        },
        subcommands = {
            FsCommand.Ls.class,
            FsCommand.Cat.class,
            FsCommand.Put.class,
            FsCommand.Mkdir.class,
            FsCommand.Rm.class,
            FsCommand.Mv.class,
            FsCommand.Lock.class,
            FsCommand.Log.class,
            FsCommand.Show.class,
            FsCommand.Export.class,
            FsCommand.Import.class,
            FsCommand.Backup.class,
            FsCommand.Restore.class,
            FsConflictsCommand.class,
            FsAcceptStaleCommand.class,
            FsCommand.Watch.class,
            FsCommand.Verify.class,
            HelpCommand.class
        })
public final class FsCommand implements Callable<Integer> {
    @Override
    public Integer call() {
        picocli.CommandLine.usage(this, System.out);
        return ExitCode.USAGE;
    }

    /** Returns the path relative to the mount. The user may begin it with a slash, or with {@code /etc/pve}. */
    private static String path(String given) {
        String path = given.replaceFirst("^/etc/pve(/|$)", "");
        while (path.startsWith("/")) {
            path = path.substring(1);
        }
        return path;
    }

    interface ClientAction {
        void with(FileSystemClient client) throws IOException, RefusedException, CommandFailure, InterruptedException;
    }

    interface ViewAction {
        void from(TreeView view) throws IOException, RefusedException, CommandFailure;
    }

    /** The base class of the subcommands. It selects the file system and reports errors. */
    abstract static class FsSubcommand implements Callable<Integer> {
        @Mixin
        final PmxcfsTargetOptions target = new PmxcfsTargetOptions();

        /** Runs an action that changes files, and succeeds once the changes are durable. */
        final int change(ClientAction clientAction) throws CommandFailure, InterruptedException {
            return changeWithoutSync(client -> {
                clientAction.with(client);
                target.sync();
            });
        }

        /**
         * Does the same, but without the sync if all paths are locks. After a failed sync, the caller would abandon a
         * lock that it holds, or repeat a release and so remove the lock of the next holder.
         */
        final int change(List<String> paths, ClientAction clientAction) throws CommandFailure, InterruptedException {
            return paths.stream().allMatch(each -> path(each).matches("priv/+lock/+[^/]+/*"))
                    ? changeWithoutSync(clientAction)
                    : change(clientAction);
        }

        final int changeWithoutSync(ClientAction clientAction) throws CommandFailure, InterruptedException {
            return run(client -> {
                target.requireCurrentFiles();
                clientAction.with(client);
            });
        }

        final int run(ClientAction clientAction) throws CommandFailure, InterruptedException {
            try (FileSystemClient client = target.connect()) {
                clientAction.with(client);
                return ExitCode.OK;
            } catch (RefusedException | IOException failed) {
                throw target.failure(failed);
            }
        }

        final int read(ViewAction viewAction) throws CommandFailure {
            try (TreeView view = target.view()) {
                viewAction.from(view);
                return ExitCode.OK;
            } catch (RefusedException | IOException failed) {
                throw new CommandFailure(String.valueOf(failed.getMessage()));
            }
        }
    }

    /** {@code quorate fs ls}. */
    @Command(
            name = "ls",
            description = "List a directory, with each entry's size and the time, version and node of its last change.")
    static final class Ls extends FsSubcommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PATH",
                defaultValue = "",
                description = "Default: the root directory.")
        private String path = "";

        @Option(
                names = {"-R", "--recursive"},
                description = "Include all subdirectories.")
        private boolean recursive;

        @Option(names = "--json", description = "Print one JSON document instead of text.")
        private boolean json;

        @Override
        public Integer call() throws CommandFailure {
            return read(view -> {
                List<Listing.Line> lines = recursive ? view.tree(path(path)) : view.list(path(path));
                System.out.print(json ? FsListingFormatter.json(lines) : FsListingFormatter.table(lines));
            });
        }
    }

    /** {@code quorate fs cat}. */
    @Command(name = "cat", description = "Print files.")
    static final class Cat extends FsSubcommand {
        @Parameters(arity = "1..*", paramLabel = "PATH", description = "Files.")
        private List<String> paths = List.of();

        @Override
        public Integer call() throws CommandFailure {
            return read(view -> {
                for (String each : paths) {
                    System.out.writeBytes(view.read(path(each)));
                }
            });
        }
    }

    /** {@code quorate fs put}. */
    @Command(name = "put", description = "Create or replace a file atomically.")
    static final class Put extends FsSubcommand {
        @Parameters(index = "0", paramLabel = "PATH", description = "The path below /etc/pve.")
        private String path = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FILE",
                description = "The local file with the content (default: standard input).")
        private @Nullable Path file;

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            byte[] content;
            try {
                content = file == null ? System.in.readAllBytes() : Files.readAllBytes(file);
            } catch (NoSuchFileException missing) {
                throw new CommandFailure(file + " does not exist");
            } catch (IOException unreadable) {
                throw new CommandFailure("cannot read the content: " + unreadable.getMessage());
            }
            return change(client -> {
                HaRestoreRules.requireReplaceable(TreeView.of(client), path(path));
                client.put(path(path), content);
            });
        }
    }

    /** {@code quorate fs mkdir}. */
    @Command(name = "mkdir", description = "Create a directory.")
    static final class Mkdir extends FsSubcommand {
        @Parameters(paramLabel = "PATH", description = "Directory.")
        private String path = "";

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            return change(List.of(path), client -> client.makeDirectory(path(path)));
        }
    }

    /** {@code quorate fs rm}. */
    @Command(name = "rm", description = "Remove files and empty directories.")
    static final class Rm extends FsSubcommand {
        @Parameters(arity = "1..*", paramLabel = "PATH", description = "Files and empty directories.")
        private List<String> paths = List.of();

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            return change(paths, client -> {
                for (String each : paths) {
                    client.remove(path(each));
                }
            });
        }
    }

    /** {@code quorate fs mv}. */
    @Command(name = "mv", description = "Move a file or an empty directory; an existing file is replaced.")
    static final class Mv extends FsSubcommand {
        @Parameters(index = "0", paramLabel = "FROM", description = "The file or directory to move.")
        private String from = "";

        @Parameters(index = "1", paramLabel = "TO", description = "Its new path.")
        private String to = "";

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            return change(client -> {
                HaRestoreRules.requireReplaceable(TreeView.of(client), path(to));
                client.rename(path(from), path(to));
            });
        }
    }

    /** {@code quorate fs lock}. */
    @Command(
            name = "lock",
            description = "Run a command while holding a cluster-wide lock, and exit with the command's status."
                    + " The lock is renewed while the command runs."
                    + " If this process is killed, others can take the lock after 120 s.")
    static final class Lock extends FsSubcommand {
        @Option(
                names = "--timeout",
                paramLabel = "SECONDS",
                defaultValue = "10",
                description = "How long to wait for the lock (default 10).")
        private int timeout = 10;

        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "The name of the lock, which is a directory below priv/lock.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "COMMAND",
                description = "The command and its arguments, after --.")
        private List<String> command = List.of();

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            int[] status = new int[1];
            int _ = changeWithoutSync(client -> {
                if (name.isEmpty() || name.contains("/")) {
                    throw new CommandFailure(
                            ExitCode.USAGE, "a lock name must not be empty or contain a slash: '" + name + "'");
                }
                ClusterLockHolder holder = new ClusterLockHolder(
                        client, name, ClusterLockHolder.RENEWAL, warning -> System.err.println("quorate: " + warning));
                if (!holder.take(timeout)) {
                    throw new CommandFailure(
                            ExitCode.TIMEOUT,
                            "lock '" + name + "' is still held by another process after " + timeout + " s");
                }
                status[0] = holder.runAndRelease(command);
            });
            return status[0];
        }
    }

    /** {@code quorate fs log}. */
    @Command(
            name = "log",
            description = {
                "List the stored versions of a file or directory, newest first.",
                "Without a path, print the cluster log as JSON."
            })
    static final class Log extends FsSubcommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PATH",
                description = "The file or directory. It may have been deleted.")
        private @Nullable String path;

        @Option(
                names = "-n",
                paramLabel = "COUNT",
                defaultValue = "50",
                description = "The maximum number of entries (default 50).")
        private int count = 50;

        @Option(
                names = {"-p", "--diff"},
                description = "Also show the lines that changed.")
        private boolean diff;

        @Option(names = "--json", description = "Print one JSON document instead of text.")
        private boolean json;

        @Option(
                names = "--user",
                paramLabel = "USER",
                defaultValue = "",
                description = "Show only this user's entries of the cluster log.")
        private String user = "";

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            String wanted = path;
            if (wanted == null) {
                return run(client -> System.out.print(client.log(count, user)));
            }
            return read(view -> {
                FileVersionsFormatter history = FileVersionsFormatter.of(view, path(wanted));
                System.out.print(json ? history.json(count) : history.table(count, diff));
            });
        }
    }

    /** {@code quorate fs show}. */
    @Command(
            name = "show",
            description = {
                "Print an earlier version of a file. VERSION is a version"
                        + " from 'fs log PATH', or any other version of the file system.",
                "To restore a deleted file: quorate fs show PATH@VERSION | quorate fs put PATH"
            })
    static final class Show extends FsSubcommand {
        @Parameters(
                paramLabel = "PATH@VERSION",
                description = "The file, and the file system version at which to read it.")
        private String what = "";

        @Override
        public Integer call() throws CommandFailure {
            int at = what.lastIndexOf('@');
            String version = what.substring(at + 1);
            if (at < 0 || !version.matches("[0-9]{1,19}")) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "'" + what + "': a version is missing, as in storage.cfg@12; see 'fs log PATH'");
            }
            String path = path(what.substring(0, at));
            return read(view -> System.out.writeBytes(view.content(path, Long.parseUnsignedLong(version))));
        }
    }

    /** {@code quorate fs export}. */
    @Command(name = "export", description = "Copy all files into a new directory.")
    static final class Export extends FsSubcommand {
        @Parameters(
                paramLabel = "DIR",
                description = "The directory to create. It must not exist, and only its owner gets access.")
        private Path directory = Path.of("");

        @Override
        public Integer call() throws CommandFailure {
            return read(view -> {
                int files = TreeImportExport.export(view, directory);
                System.out.println(files + " files copied to " + directory);
            });
        }
    }

    /** {@code quorate fs import}. */
    @Command(
            name = "import",
            description = "Copy a directory's files into the cluster file system. Identical files are skipped,"
                    + " and files that exist only in the cluster are kept."
                    + " Locks and the runtime state of the HA manager are never imported.")
    static final class Import extends FsSubcommand {
        @Option(names = "--dry-run", description = "Only show what would be written.")
        private boolean dryRun;

        @Parameters(paramLabel = "DIR", description = "Directory.")
        private Path directory = Path.of("");

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            return run(client -> {
                if (!dryRun) {
                    target.requireCurrentFiles();
                }
                List<String> written =
                        TreeImportExport.read(client, directory, dryRun, new HaRestoreRules(TreeView.of(client)));
                written.forEach(System.out::println);
                if (!dryRun && !written.isEmpty()) {
                    target.sync();
                }
                System.out.println(written.size() + (dryRun ? " would be written" : " written"));
            });
        }
    }

    /** {@code quorate fs backup}. */
    @Command(
            name = "backup",
            description =
                    "Write a consistent snapshot of all files to a database file."
                            + " Both Quorate's pmxcfs and that of Proxmox VE"
                            + " can use it as config.db. An existing file is replaced only after the new one has been verified.")
    static final class Backup extends FsSubcommand {
        @Parameters(paramLabel = "FILE", description = "The backup file. Only its owner can read it.")
        private Path file = Path.of("");

        @Override
        public Integer call() throws CommandFailure {
            return read(view -> {
                TreeReport report = BackupWriter.write(view.snapshot(), file);
                System.out.printf(
                        "version %s, %d entries, %d bytes, checksum %s in %s%n",
                        Long.toUnsignedString(report.version()),
                        report.entries(),
                        report.bytes(),
                        report.checksum(),
                        file);
            });
        }
    }

    /** {@code quorate fs restore}. */
    @Command(
            name = "restore",
            description = {
                "Replace the database of a stopped pmxcfs with a backup (--database, --node; default"
                        + " /var/lib/pve-cluster/config.db). The old database is kept under another name.",
                "When the node rejoins a cluster, the newest version of"
                        + " the files wins, so the restored files are lost if the"
                        + " other nodes have a newer version. Either restore on all nodes while pmxcfs is stopped on all of them,"
                        + " or restore on one node with --newer-than.",
                "To restore single files, keep pmxcfs running: use 'quorate fs export --database FILE DIR',"
                        + " then 'quorate fs put' or 'quorate fs import'."
            })
    static final class Restore implements Callable<Integer> {
        @Mixin
        private final PmxcfsTargetOptions target = new PmxcfsTargetOptions();

        @Option(
                names = "--dry-run",
                description = "Only show what would change. This also works while pmxcfs is running.")
        private boolean dryRun;

        @Option(
                names = "--newer-than",
                paramLabel = "VERSION",
                description = "Give the restored files a version above VERSION,"
                        + " so that the other nodes adopt them when this node joins."
                        + " Use the highest version that 'quorate fs verify' shows on the other nodes.")
        private @Nullable Long newerThan;

        @Option(
                names = "--ha-is-stopped",
                description = "Restore although the current database shows HA services that may be running."
                        + " Use it only if you have verified that no node runs any.")
        private boolean isHaStopped;

        @Parameters(paramLabel = "FILE", description = "The backup file.")
        private Path file = Path.of("");

        @Override
        public Integer call() throws CommandFailure {
            if (newerThan != null && newerThan < 0) {
                throw new CommandFailure(ExitCode.USAGE, "a version cannot be negative: " + newerThan);
            }
            BackupRestorer backupRestorer = new BackupRestorer(target.database(), newerThan);
            try {
                Optional<String> obstacle = isHaStopped ? Optional.empty() : haObstacle();
                if (obstacle.isPresent() && !dryRun) {
                    throw new CommandFailure(obstacle.get() + " Nothing was changed.");
                }
                obstacle.ifPresent(text -> System.err.println("The restore would be refused. " + text));
                List<String> lines = dryRun
                        ? backupRestorer.dryRun(file, target::runningView)
                        : backupRestorer.run(file, LocalDateTime.now(ZoneId.systemDefault()));
                lines.forEach(System.out::println);
                return ExitCode.OK;
            } catch (RefusedException | IOException failed) {
                throw new CommandFailure(String.valueOf(failed.getMessage()));
            }
        }

        private Optional<String> haObstacle() throws IOException, CommandFailure {
            if (!Files.exists(target.database())) {
                return Optional.empty();
            }
            try (TreeView current = TreeView.stored(target.database())) {
                return HaRestoreRules.obstacleToRollback(current, dryRun);
            } catch (RefusedException damaged) {
                // A damaged database is the usual reason for a restore, and must not prevent it.
                System.err.println(
                        "The current database cannot be read, so check yourself that no node runs an HA service.");
                return Optional.empty();
            }
        }
    }

    /** {@code quorate fs watch}. */
    @Command(name = "watch", description = "Print a line for each change, until interrupted.")
    static final class Watch extends FsSubcommand {
        private static final int PAUSE_MILLIS = 500;

        @Parameters(
                arity = "0..1",
                paramLabel = "PATH",
                defaultValue = "",
                description = "Directory (default: the root directory).")
        private String path = "";

        @Override
        public Integer call() throws CommandFailure, InterruptedException {
            return run(client -> new FsChangePoller(client, path(path))
                    .run(
                            () -> {
                                System.out.flush();
                                Thread.sleep(PAUSE_MILLIS);
                                return true;
                            },
                            System.out::println));
        }
    }

    /** {@code quorate fs verify}. */
    @Command(
            name = "verify",
            description = "Verify a database file as pmxcfs does at startup (--database),"
                    + " or print the checksum of the running file"
                    + " system. Nodes with the same version must have the same checksum."
                    + " Exit status 2 if the node is not quorate, or waits for a node with newer files.")
    static final class Verify extends FsSubcommand {
        @Option(names = "--json", description = "Print one JSON document instead of text.")
        private boolean json;

        @Override
        public Integer call() throws CommandFailure {
            boolean[] isWritable = new boolean[1];
            int status = read(view -> {
                TreeReport report = view.report();
                List<PmxcfsControl.AwaitedNode> awaited =
                        view.isRunning() ? target.control().awaitedNodes() : List.of();
                isWritable[0] = report.quorate() && awaited.isEmpty();
                System.out.print(
                        json
                                ? FsListingFormatter.json(report, view.isRunning(), awaited)
                                : FsListingFormatter.report(report, view.isRunning(), awaited));
            });
            return status == ExitCode.OK && !isWritable[0] ? ExitCode.NOT_QUORATE : status;
        }
    }
}
