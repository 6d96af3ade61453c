package org.quorate.pmxcfs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.base.log.Level;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.host.AuthorizedKeysCopy;
import org.quorate.host.ChangeDetector;
import org.quorate.host.StandardPaths;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.ServiceStoppedException;
import org.quorate.posix.file.DurableFile;

/**
 * Keeps the {@link AuthorizedKeysCopy} equal to the cluster's list. This process does that because it is the one that learns of a revoked
 * key; if another service did, the key would go on working wherever that one is stopped.
 */
final class SshKeysCopier implements AutoCloseable {
    private static final TreePath SHARED = TreePath.of(AuthorizedKeysCopy.SHARED);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /**
     * The files of the machine.
     *
     * @param joinLog while this exists, the copy may be the only list with the keys that root had before the join
     */
    record Places(Path link, Path target, Path copy, Path joinLog, Path unlinked) {
        static Places ofMachine(Path stateDirectory) {
            return new Places(
                    AuthorizedKeysCopy.LINK,
                    StandardPaths.ETC_PVE.resolve(AuthorizedKeysCopy.SHARED),
                    AuthorizedKeysCopy.FILE,
                    stateDirectory.resolve("join.json"),
                    stateDirectory.resolve(AuthorizedKeysCopy.UNLINKED));
        }
    }

    private final Places places;
    private final Supplier<Optional<String>> keys;
    private final LogSink log;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().daemon().name("ssh keys").unstarted(this::run);
    private boolean hasSeenList;
    private boolean hasSeenMerge;
    private String complaint = "";

    /** @param keys returns the cluster's list, if it exists */
    SshKeysCopier(Places places, Supplier<Optional<String>> keys, LogSink log) {
        this.places = places;
        this.keys = keys;
        this.log = log;
    }

    static SshKeysCopier start(Path stateDirectory, FileService service, LogSink log) {
        SshKeysCopier copier = new SshKeysCopier(
                Places.ofMachine(stateDirectory),
                () -> service.askInline(view -> Optional.ofNullable(view.tree().find(SHARED)))
                        .filter(entry -> !entry.isDirectory())
                        .map(entry -> SurrogateEscape.decode(entry.read(0, entry.size()))),
                log);
        copier.thread.start();
        return copier;
    }

    private void run() {
        // The link is watched through its directory, because it leads into this process's own mount.
        ChangeDetector inputs = new ChangeDetector(places.link.resolveSibling(""), places.copy, places.joinLog);
        try {
            // The list that the database holds counts as seen, even if the first state exchange deletes it.
            update();
            boolean isLast;
            do {
                isLast = closing.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                if (isLast || inputs.isDue(keys.get()) || !complaint.isEmpty()) {
                    update();
                }
            } while (!isLast);
        } catch (InterruptedException | ServiceStoppedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    void update() {
        try {
            copy();
            complaint = "";
        } catch (IOException e) {
            if (!complaint.equals(e.getClass().getName())) {
                log.log(
                        Domain.MAIN,
                        Level.WARNING,
                        "revoked ssh keys may still work, because " + places.copy + " cannot be updated: " + e);
            }
            complaint = e.getClass().getName();
        }
    }

    private void copy() throws IOException {
        boolean isShared = Files.isSymbolicLink(places.link)
                && Files.readSymbolicLink(places.link).equals(places.target);
        Optional<String> list = isShared ? keys.get() : Optional.empty();
        hasSeenList |= list.isPresent();
        // A list that has never been there may be lost with the database, and the copy is then the last one.
        if (isShared && !hasSeenList) {
            return;
        }
        String present = Files.exists(places.copy) ? SurrogateEscape.decode(Files.readAllBytes(places.copy)) : "";
        // A join that was killed may stay unfinished for long, so the copy follows the list from the merge on.
        boolean isJoining = Files.exists(places.joinLog);
        hasSeenMerge = isJoining && list.isPresent() && (hasSeenMerge || containsCopy(list.get(), present));
        if (isJoining && !hasSeenMerge) {
            return;
        }
        String wanted =
                isShared ? AuthorizedKeysCopy.with(list.orElse(""), present) : AuthorizedKeysCopy.without(present);
        if (!wanted.equals(present)) {
            if (!isShared) {
                recordUnlinking(AuthorizedKeysCopy.keysIn(present).orElse(""));
            }
            DurableFile.replace(places.copy, SurrogateEscape.encode(wanted), "rw-------");
        }
    }

    /** An edit with {@code sed -i} replaces the link. The record keeps the next merge from restoring keys that are revoked until then. */
    private void recordUnlinking(String list) throws IOException {
        DurableFile.replace(places.unlinked, SurrogateEscape.encode(list), "rw-------");
        log.log(
                Domain.MAIN,
                Level.WARNING,
                places.link + " is no longer a link to " + places.target
                        + ", so a key that is revoked in one file keeps working through the other (to fix: run 'pvecm updatecerts')");
    }

    private static boolean containsCopy(String list, String copy) {
        Set<String> lines = list.lines().collect(Collectors.toSet());
        return AuthorizedKeysCopy.keysIn(copy)
                .orElse("")
                .lines()
                .allMatch(line -> line.isBlank() || lines.contains(line));
    }

    /** Updates the copy a last time, because it is what counts from now on. */
    @Override
    public void close() {
        closing.countDown();
        try {
            boolean _ = thread.join(INTERVAL.multipliedBy(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
