package org.quorate.system.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.quorate.system.files.RecordedFileCall.Outcome.ACKNOWLEDGED;
import static org.quorate.system.files.RecordedFileCall.Outcome.DENIED;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.system.files.RecordedFileCall.Kind;
import org.quorate.system.files.RecordedFileCall.Outcome;

/** The operations of one thread on one node's mount. Each returns whether the node accepted it. */
final class MountWorkloadClient implements AutoCloseable {
    private static final int MOST_FILES = 4;
    private static final int LARGE_FILE_BYTES = 20_000;
    private static final int LONG_LINE_BYTES = 300;

    /** A lock that is stuck after a call of unknown outcome would end all locking, so the names change after this time. */
    private static final long LOCK_GENERATION_NANOS = 2_000_000_000L;

    private final RecordedMount mount;
    private final RoundPaths paths;
    private final SplittableRandom random;
    private final AtomicLong nodeSequence;
    private final List<String> files = new ArrayList<>();
    private @Nullable FileChannel openWrites;
    private String heldLock = "";
    private String holder = "";

    /** @param nodeSequence numbers the values that all clients of this node write in this round */
    MountWorkloadClient(RecordedMount mount, RoundPaths paths, SplittableRandom random, AtomicLong nodeSequence) {
        this.mount = mount;
        this.paths = paths;
        this.random = random;
        this.nodeSequence = nodeSequence;
    }

    private String uniqueValue() {
        return mount.node() + "-" + nodeSequence.incrementAndGet();
    }

    private String registerValue() {
        return padded(uniqueValue(), FilesHistory.INITIAL_VALUE.length());
    }

    private static String padded(String value, int length) {
        return value + " ".repeat(length - value.length());
    }

    private String sometimesLong(int mostBytes) {
        return uniqueValue() + (random.nextInt(10) == 0 ? "x".repeat(random.nextInt(mostBytes)) : "");
    }

    /** Makes a random change to a private file or a register. */
    boolean changeFile() {
        return switch (random.nextInt(5)) {
            case 0 -> replaceRegister();
            case 1 -> overwriteRegister();
            case 2 -> files.isEmpty() ? create() : rename();
            default -> files.size() < MOST_FILES ? create() : delete();
        };
    }

    private boolean create() {
        return create(paths.file(uniqueValue()), sometimesLong(LARGE_FILE_BYTES));
    }

    private boolean create(String path, String content) {
        return change(Kind.CREATE, path, "", root -> Files.createFile(root.resolve(path)))
                && change(Kind.FILL, path, content, root -> write(root.resolve(path), 0, content))
                && files.add(path);
    }

    private boolean delete() {
        String path = files.remove(random.nextInt(files.size()));
        return change(Kind.DELETE, path, "", root -> Files.delete(root.resolve(path)));
    }

    private boolean rename() {
        String from = files.remove(random.nextInt(files.size()));
        String to = paths.file(uniqueValue());
        return change(Kind.RENAME, from, to, root -> Files.move(root.resolve(from), root.resolve(to), ATOMIC_MOVE))
                && files.add(to);
    }

    private boolean replaceRegister() {
        String register = paths.register(random.nextInt(RoundPaths.REGISTERS));
        String value = registerValue();
        String temporary = paths.file("new-" + value.strip());
        return change(Kind.REPLACE, register, value, root -> {
            write(root.resolve(temporary), 0, value, CREATE_NEW);
            Files.move(root.resolve(temporary), root.resolve(register), ATOMIC_MOVE);
        });
    }

    /** Uses the register that is never renamed over, because a write to a file that is replaced meanwhile may go to the old file. */
    private boolean overwriteRegister() {
        String register = paths.register(RoundPaths.REGISTERS);
        String value = registerValue();
        return change(Kind.REPLACE, register, value, root -> write(root.resolve(register), 0, value));
    }

    /** Writes a line into this node's file of writes, at the offset that belongs to the line's number. */
    boolean writeLine() {
        long number = nodeSequence.incrementAndGet();
        int length = FilesHistory.INITIAL_VALUE.length();
        String value = padded(mount.node() + "-" + number, length - 1);
        String path = paths.writes(mount.node());
        return change(Kind.WRITE, path, value, root -> {
            // The file stays open, because the token waits only for a writer whose next call follows at once.
            FileChannel file = openWrites == null ? FileChannel.open(root.resolve(path), WRITE) : openWrites;
            openWrites = file;
            try {
                writeOnce(file.position(number * length), value + "\n");
            } catch (IOException e) {
                close();
                throw e;
            }
        });
    }

    @Override
    public void close() {
        FileChannel file = openWrites;
        openWrites = null;
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                // This happens if pmxcfs was killed. The writes have their outcomes already.
                System.out.println("[interop] closing a file on node " + mount.node() + ": " + e.getMessage());
            }
        }
    }

    boolean append() {
        String value = sometimesLong(LONG_LINE_BYTES);
        return change(Kind.APPEND, paths.log(), value, root -> {
            try (FileChannel file = FileChannel.open(root.resolve(paths.log()), APPEND)) {
                writeOnce(file, value + "\n");
            }
        });
    }

    /** Releases the lock that this client holds, or else tries to take one. */
    boolean lockOrUnlock() {
        if (heldLock.isEmpty()) {
            return lock(Long.toString(RecordedFileCall.now() / LOCK_GENERATION_NANOS));
        }
        String path = heldLock;
        Outcome outcome = mount.change(Kind.UNLOCK, path, holder, root -> Files.delete(root.resolve(path)));
        // After any outcome but a refusal, a second rmdir could remove the lock of the next holder.
        if (outcome != DENIED) {
            heldLock = "";
        }
        return outcome == ACKNOWLEDGED;
    }

    boolean lock(String name) {
        String path = paths.lock(name);
        holder = uniqueValue();
        boolean isTaken = change(Kind.LOCK, path, holder, root -> Files.createDirectory(root.resolve(path)));
        heldLock = isTaken ? path : "";
        return isTaken;
    }

    /** Reads the log or a register. */
    boolean read() {
        boolean isLog = random.nextBoolean();
        String path = isLog ? paths.log() : paths.register(random.nextInt(RoundPaths.REGISTERS + 1));
        return mount.read(
                        isLog ? Kind.READ_LOG : Kind.READ_REGISTER,
                        path,
                        root -> Files.readString(root.resolve(path), ISO_8859_1))
                == ACKNOWLEDGED;
    }

    private boolean change(Kind kind, String target, String value, RecordedMount.Change change) {
        return mount.change(kind, target, value, change) == ACKNOWLEDGED;
    }

    private static void write(Path path, long offset, String text) throws IOException {
        write(path, offset, text, WRITE);
    }

    private static void write(Path path, long offset, String text, OpenOption option) throws IOException {
        try (FileChannel file = FileChannel.open(path, WRITE, option)) {
            writeOnce(file.position(offset), text);
        }
    }

    /** {@link Files#write} would cut the text into several system calls, each with an outcome of its own. */
    private static void writeOnce(FileChannel file, String text) throws IOException {
        int written = file.write(ByteBuffer.wrap(text.getBytes(ISO_8859_1)));
        if (written != text.length()) {
            throw new AssertionError("a write of " + text.length() + " bytes returned " + written);
        }
    }
}
