package org.quorate.cli.fs;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.pmxcfs.backup.TreeView;
import org.quorate.pmxcfs.conflict.ConflictReview;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeSnapshot;
import org.quorate.pmxcfs.store.ConflictFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate fs conflicts}: lists, restores and discards the changes that this node lost at a merge. */
@Command(
        name = "conflicts",
        description = {
            "List and restore the changes that this node lost when the cluster's files replaced its own.",
            "A node saves a copy of its files before that happens,"
                    + " for example after local mode or a split brain. This command"
                    + " compares the saved copy with the current files, and shows which side changed each path."
        })
final class FsConflictsCommand implements Callable<Integer> {
    @Mixin
    private final PmxcfsTargetOptions target = new PmxcfsTargetOptions();

    @Option(names = "--tree", paramLabel = "N", description = "Number of the saved copy (default: the newest).")
    private @Nullable Integer number;

    @Option(names = "--json", description = "Print the list as one JSON document.")
    private boolean json;

    @Option(
            names = "--restore",
            description =
                    "Write the saved copy's changes into the cluster. Without a PATH, restores what only the losing side"
                            + " changed, except corosync.conf. Needs quorum.")
    private boolean restore;

    @Option(names = "--discard", description = "Delete the saved copy. If there are several, --tree is required.")
    private boolean discard;

    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            description =
                    "With --restore: a path to restore even if the cluster changed it. Below a directory, the cluster's"
                            + " changes stay unless they are named too.")
    private List<String> paths = List.of();

    @Override
    public Integer call() throws CommandFailure {
        if ((restore && discard) || (json && (restore || discard))) {
            throw new CommandFailure(ExitCode.USAGE, "give only one of --json, --restore and --discard");
        }
        if (!restore && !paths.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "paths are only accepted with --restore");
        }
        try {
            Path database = target.databaseInUse();
            List<ConflictFile> all = ConflictFile.list(database);
            if (restore) {
                restore(choose(all, database), database);
            } else if (discard) {
                discard(choose(all, database), all);
            } else {
                list(all, database);
            }
            return ExitCode.OK;
        } catch (RefusedException | IOException failed) {
            throw target.failure(failed);
        }
    }

    private ConflictFile choose(List<ConflictFile> all, Path database) throws CommandFailure {
        if (all.isEmpty()) {
            throw new CommandFailure(noTree(database));
        }
        if (number == null) {
            return all.getLast();
        }
        int wanted = number;
        return all.stream()
                .filter(file -> file.number() == wanted)
                .findFirst()
                .orElseThrow(() -> new CommandFailure("no saved copy has the number " + wanted + "; " + numbers(all)));
    }

    private static String noTree(Path database) {
        return "this node has no conflicts: no saved copy is next to " + database + '.';
    }

    private static String numbers(List<ConflictFile> all) {
        return all.stream()
                .map(file -> Integer.toString(file.number()))
                .collect(Collectors.joining(", ", "this node has ", ""));
    }

    private void list(List<ConflictFile> all, Path database) throws IOException, RefusedException, CommandFailure {
        if (all.isEmpty() && number == null) {
            System.out.print(json ? FsConflictsFormatter.json(null, all) : noTree(database) + "\n");
            return;
        }
        ConflictFile file = choose(all, database);
        try (TreeView view = target.view()) {
            ConflictReview review = ConflictReview.of(file, view.snapshot(), database);
            System.out.print(json ? FsConflictsFormatter.json(review, all) : FsConflictsFormatter.table(review, all));
        }
    }

    private void restore(ConflictFile file, Path database) throws IOException, RefusedException, CommandFailure {
        try (FileSystemClient client = target.connect()) {
            TreeSnapshot now = client.snapshot();
            if (!now.report().quorate()) {
                throw new CommandFailure(
                        ExitCode.NOT_QUORATE,
                        "this node has no quorum, so nothing can be restored. Nothing was changed.");
            }
            target.requireCurrentFiles();
            List<String> named =
                    paths.stream().map(path -> path.replaceAll("^/+|/+$", "")).toList();
            int[] changes = new int[1];
            List<String> skipped = ConflictReview.of(file, now, database)
                    .restore(named, client, new HaRestoreRules(TreeView.of(client)), line -> {
                        changes[0]++;
                        System.out.println(line);
                    });
            if (changes[0] > 0) {
                target.sync();
            }
            System.out.printf(
                    "%d %s made. Tree %d stays until you delete it with --discard.%n",
                    changes[0], changes[0] == 1 ? "change" : "changes", file.number());
            if (!skipped.isEmpty()) {
                throw new CommandFailure(String.join("\n", skipped));
            }
        }
    }

    private void discard(ConflictFile file, List<ConflictFile> all) throws IOException, CommandFailure {
        // Otherwise a repeated command would delete a tree that nobody has looked at.
        if (number == null && all.size() > 1) {
            throw new CommandFailure(ExitCode.USAGE, "choose the tree to discard with --tree N; " + numbers(all));
        }
        file.delete();
        System.out.println("deleted " + file.path());
    }
}
