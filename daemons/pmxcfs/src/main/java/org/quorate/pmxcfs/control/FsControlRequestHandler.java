package org.quorate.pmxcfs.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.message.EntryUpdateCodec;
import org.quorate.clusterfs.node.Writing;
import org.quorate.clusterfs.replication.ReplicationProgress;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.host.FsControlFrame;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.Intent;
import org.quorate.pmxcfs.files.MountedFiles;
import org.quorate.pmxcfs.files.MountlessFileOperations;
import org.quorate.pmxcfs.store.FileVersionReader;

/** Handles the requests that tools send over the control socket. Any thread may call it. */
final class FsControlRequestHandler {
    private final FileService service;
    private final MountedFiles mounted;
    private final MountlessFileOperations files;
    private final Path database;

    FsControlRequestHandler(FileService service, MountedFiles files, Path database) {
        this.service = service;
        this.mounted = files;
        this.files = new MountlessFileOperations(files, service);
        this.database = database;
    }

    /** The request word for {@link #snapshot}. */
    static final String SNAPSHOT = "snapshot";

    FsControlFrame answer(FsControlFrame request) {
        List<String> texts = request.texts();
        String first = texts.isEmpty() ? "" : texts.getFirst();
        String second = texts.size() > 1 ? texts.get(1) : "";
        return switch (request.word()) {
            case "list" -> list(path(first), Listing::of);
            case "tree" -> list(path(first), Listing::below);
            case "read" -> read(first);
            case "put" -> answer(files.put(path(first), request.data()), first);
            case "mkdir" -> answer(files.makeDirectory(path(first)), first);
            case "remove" -> answer(files.remove(path(first)), first);
            case "rename" -> answer(files.rename(path(first), path(second)), first);
            case "time" -> answer(files.setTime(path(first), Long.parseLong(second)), first);
            case "sync" -> sync();
            case "accept-stale" -> overrule(Writing::acceptStaleFiles);
            case "mark-forced" -> overrule(Writing::markQuorumForced);
            case "log" ->
                text(view -> view.status().clusterLogText(Integer.parseInt(first), SurrogateEscape.encode(second)));
            case "history" -> history(files.follow(path(first)));
            case "content" -> content(files.follow(path(first)), Long.parseUnsignedLong(second));
            case "members" -> text(view -> view.status().membersText(view.quorate()));
            case "state" -> text(FsControlRequestHandler::state);
            case "health" -> text(view -> HealthReport.of(view, mounted.hiddenEntries()));
            case "freshness" -> text(HealthReport::freshness);
            case "database" ->
                FsControlFrame.answer(database.toAbsolutePath().toString().getBytes(UTF_8));
            default ->
                FsControlFrame.refusal(
                        Errno.ENOSYS.number(),
                        "the running pmxcfs does not support the request '" + request.word() + "'");
        };
    }

    private FsControlFrame sync() {
        Errno errno = service.await(Intent.SYNC).errno();
        if (errno == null) {
            return FsControlFrame.answer(new byte[0]);
        }
        String reason = errno == Errno.EBUSY
                ? service.ask(FsControlRequestHandler::obstacleToSync)
                : "this node's disk has failed, or a merge has replaced its files; see the log of pmxcfs";
        return FsControlFrame.refusal(errno.number(), reason);
    }

    private static String obstacleToSync(FileService.View view) {
        if (!view.quorate()) {
            return "this node has no quorum";
        }
        return view.progress()
                .map(ReplicationProgress::reason)
                .filter(reason -> !reason.isEmpty())
                .orElse("too few disks have stored it in time; see the log of pmxcfs, or run 'quorate doctor'");
    }

    /** Applies an operator's decision, and answers whether it had an effect. */
    private FsControlFrame overrule(Predicate<Writing> decision) {
        Result result = service.await(
                (writing, caller) -> caller.accept(decision.test(writing) ? Result.OK : Result.refused(Errno.EINVAL)));
        return FsControlFrame.answer(Boolean.toString(result.isOk()).getBytes(UTF_8));
    }

    private static TreePath path(String path) {
        return TreePath.of(path);
    }

    private FsControlFrame text(Function<FileService.View, String> question) {
        return FsControlFrame.answer(SurrogateEscape.encode(service.ask(question)));
    }

    /**
     * Returns a snapshot of the tree: one frame with its report and the number of entries, then one frame per entry.
     */
    Iterator<FsControlFrame> snapshot() {
        List<Entry> entries = new ArrayList<>();
        String report = service.ask(view -> {
            entries.addAll(view.tree().entries());
            return state(view);
        });
        Stream<FsControlFrame> first =
                Stream.of(FsControlFrame.answer(report.getBytes(UTF_8), Integer.toString(entries.size())));
        return Stream.concat(
                        first, entries.stream().map(entry -> FsControlFrame.answer(EntryUpdateCodec.encode(entry))))
                .iterator();
    }

    private static String state(FileService.View view) {
        Tree tree = view.tree();
        return "%s %s %d %d %s"
                .formatted(
                        view.quorate() ? "quorate" : "not-quorate",
                        Long.toUnsignedString(tree.root().version()),
                        tree.usage().entries(),
                        tree.usage().bytes(),
                        tree.checksum().hex());
    }

    private interface Lines {
        List<Listing.Line> of(Tree tree, TreePath path, Entry at);
    }

    /**
     * Lists a path. As on the mount, an entry that is hidden by a link or generated file of the same name is omitted.
     */
    private FsControlFrame list(TreePath asked, Lines lines) {
        TreePath path = files.follow(asked);
        Optional<List<Listing.Line>> found = service.ask(
                view -> Optional.ofNullable(view.tree().find(path)).map(entry -> lines.of(view.tree(), path, entry)));
        return found.map(all -> all.stream()
                        .filter(line -> !mounted.isFixed(TreePath.of(line.path())))
                        .toList())
                .map(shown -> FsControlFrame.answer(Listing.encode(shown)))
                .orElseGet(() -> refusal(files.reasonOfAbsence(asked), asked.toString()));
    }

    private FsControlFrame read(String path) {
        return switch (files.read(path(path))) {
            case MountlessFileOperations.ReadResult.Content(byte[] content) -> FsControlFrame.answer(content);
            case MountlessFileOperations.ReadResult.Refused(Errno errno) -> refusal(errno, path);
        };
    }

    /** Returns the versions of a path. The write-ahead log is read concurrently with the thread that writes it. */
    private FsControlFrame history(TreePath path) {
        try {
            FileVersionReader history = FileVersionReader.read(database);
            return FsControlFrame.answer(FileVersionsCodec.encode(history.versions(path, present(path))));
        } catch (IOException e) {
            return unreadable(e);
        }
    }

    private FsControlFrame content(TreePath path, long version) {
        try {
            FileVersionReader history = FileVersionReader.read(database);
            return switch (history.content(path, version, present(path), this::present)) {
                case FileVersionReader.Content(byte[] content) -> FsControlFrame.answer(content);
                case FileVersionReader.Nothing(String reason) -> FsControlFrame.refusal(Errno.ENOENT.number(), reason);
            };
        } catch (IOException e) {
            return unreadable(e);
        }
    }

    private static FsControlFrame unreadable(IOException e) {
        return FsControlFrame.refusal(Errno.EIO.number(), "cannot read the write-ahead log: " + e.getMessage());
    }

    private Optional<Entry> present(TreePath path) {
        return service.ask(view -> Optional.ofNullable(view.tree().find(path)));
    }

    private @Nullable Entry present(long inode) {
        return service.ask(view -> Optional.ofNullable(view.tree().byInode(inode)))
                .orElse(null);
    }

    private FsControlFrame answer(Result result, String path) {
        Errno errno = result.errno();
        if (errno == null) {
            return FsControlFrame.answer(new byte[0]);
        }
        if (errno == Errno.EIO && mounted.isFixed(path(path))) {
            return FsControlFrame.refusal(
                    errno.number(),
                    "'" + path + "': generated files are read-only, except .debug, which accepts 0 or 1 and a newline");
        }
        return refusal(errno, path);
    }

    private static FsControlFrame refusal(Errno errno, String path) {
        return FsControlFrame.refusal(errno.number(), "'" + path + "': " + reason(errno));
    }

    private static String reason(Errno errno) {
        return switch (errno) {
            case EPERM -> "the node lost quorum during the operation";
            case ENOENT -> "no such file or directory";
            case EIO ->
                "the outcome is unknown: the cluster did not confirm the change, or the database cannot be written; see the log";
            case EACCES -> "not permitted: this node is not quorate, or the rules for locks and names forbid it";
            case EBUSY -> "not changed: the cluster did not accept changes in time";
            case EEXIST -> "already exists";
            case ENOTDIR -> "not a directory";
            case EISDIR -> "is a directory";
            case EINVAL -> "invalid argument";
            case EFBIG -> "larger than 1 MiB";
            case ENOSPC -> "the file system is full: see df";
            case ENAMETOOLONG -> "too long: the limit is 1024 bytes for a name and 4095 for a path";
            case ENOSYS -> "not supported";
            case ENOTEMPTY -> "directory not empty";
        };
    }
}
