package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;

/**
 * A lock of the whole cluster (spec 70 §3.1), for who has the {@link MachineLock}. One that an earlier command of this machine could not give
 * back, being killed or without quorum, is known by a note and taken over at once.
 */
public final class TreeLock implements AutoCloseable {
    private static final String NOTE = "lock-";

    private final String id;
    private final Path directory;
    private final Path note;
    private final Operator operator;

    private TreeLock(String id, Operator operator) {
        this.id = id;
        this.directory = EtcPve.PRIVATE.resolve("lock").resolve(id);
        this.note = ThisMachine.RUN.resolve(NOTE + id);
        this.operator = operator;
    }

    public static TreeLock take(String id, Operator operator) throws IOException {
        TreeLock lock = new TreeLock(id, operator);
        if (!lock.tryToTake()) {
            operator.warn("trying to acquire cfs lock '" + id + "' ...");
            if (!Waiting.upTo(MachineLock.PATIENCE_SECONDS, lock::tryToTake)) {
                throw new Refusal("cfs-lock '" + id + "' error: got lock request timeout");
            }
        }
        return lock;
    }

    /** The ids of those that this machine has; without the machine's lock, of those that were left behind. */
    public static List<String> noted() throws IOException {
        try (Stream<Path> files = Files.list(ThisMachine.RUN)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith(NOTE))
                    .map(name -> name.substring(NOTE.length()))
                    .toList();
        }
    }

    /** So that other nodes need not wait for what was left behind. */
    public static void giveBackAll(Operator operator) throws IOException {
        for (String id : noted()) {
            new TreeLock(id, operator).giveBack();
        }
    }

    private void giveBack() throws IOException {
        if (Files.exists(directory) && isOurs()) {
            Files.delete(directory);
        }
        Files.delete(note);
    }

    private boolean tryToTake() throws IOException {
        if (!EtcPve.isQuorate()) {
            throw new Refusal("cfs-lock '" + id + "' error: no quorum!");
        }
        Files.createDirectories(directory.getParent());
        try {
            Files.createDirectory(directory);
        } catch (FileAlreadyExistsException held) {
            return takeOverOrAsk();
        }
        Files.writeString(note, stamp());
        return true;
    }

    private boolean takeOverOrAsk() throws IOException {
        try {
            if (isOurs()) {
                renew();
                return true;
            }
            // has it removed if it is older than 120 s
            Files.setLastModifiedTime(directory, FileTime.fromMillis(0));
            return false;
        } catch (AccessDeniedException | NoSuchFileException stillHeldOrJustFreed) {
            return false;
        }
    }

    private boolean isOurs() throws IOException {
        return stamp().equals(FileTrees.text(note));
    }

    private String stamp() throws IOException {
        return Files.getLastModifiedTime(directory).toString();
    }

    /** For another 120 s; fails if it has gone to another node meanwhile. */
    public void renew() throws IOException {
        // the file system takes no time that goes back
        long millis = Math.max(
                System.currentTimeMillis(), Files.getLastModifiedTime(directory).toMillis());
        Files.setLastModifiedTime(directory, FileTime.fromMillis(millis));
        Files.writeString(note, stamp());
    }

    @Override
    public void close() {
        try {
            giveBack();
        } catch (IOException e) {
            operator.advise("the lock '" + id + "' is given back later: "
                    + Refusal.of(e).text());
        }
    }
}
