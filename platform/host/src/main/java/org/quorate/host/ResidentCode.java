package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneId;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Inflater;
import javax.crypto.Cipher;
import org.quorate.posix.Errno;
import org.quorate.posix.process.CpuScheduling;
import org.quorate.posix.process.MemoryLock;

/**
 * Keeps in memory all code that this process may need for the first time while its disk hangs
 * (docs/internals/real-time.md#code). The pages belong to the page cache, so all processes share one copy.
 */
public final class ResidentCode {
    /** The parts of the runtime that the daemons use. Jackson probes for the two packages. */
    private static final Set<String> RUNTIME_PARTS =
            Set.of("java.base", "java.logging", "java.sql", "jdk.net", "jdk.unsupported", "java/beans", "org/w3c/dom");

    /** A line of /proc/self/maps for a readable file: the addresses, the offset and the path. */
    private static final Pattern MAPPING = Pattern.compile("(\\w+)-(\\w+) r\\S+ (\\w+) \\S+ \\d+ +(/.*)");

    private static final Pattern CODE_FILE = Pattern.compile("(\\.so(\\.\\d+)*|\\.aot|\\.jsa|/bin/java|/LC_\\w+)$");

    /** Work that reads the disk. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    private ResidentCode() {}

    /**
     * Reads and locks the code in a background thread. That needs {@link MemoryLock#unlimit}.
     *
     * @param onFailure receives the reason, in that thread, if some code may remain on disk
     */
    public static void lock(Consumer<String> onFailure) {
        inBackground(ResidentCode::lockAll, onFailure);
    }

    /** Works like {@link #lock}, but in the calling thread, which waits for the disk. */
    public static void lockAndWait(Consumer<String> onFailure) {
        run(ResidentCode::lockAll, onFailure);
    }

    private static void lockAll() throws IOException {
        try {
            loadLazyFiles();
            lockMappings();
        } finally {
            ModuleJars.openAndLock();
        }
    }

    static void inBackground(Step step, Consumer<String> onFailure) {
        Thread.ofPlatform().daemon().name("resident code").start(() -> {
            CpuScheduling.leaveRealTime();
            run(step, onFailure);
        });
    }

    private static void run(Step step, Consumer<String> onFailure) {
        try {
            step.run();
        } catch (IOException e) {
            onFailure.accept("The program's code cannot be locked in memory, so a disk that hangs may stall it: "
                    + e.getMessage());
        }
    }

    /** Makes the JDK and the C library load the libraries and settings that they would open on first use. */
    private static void loadLazyFiles() throws IOException {
        var _ = ZoneId.systemDefault().getRules();
        var _ = Errno.text(Errno.EAGAIN);
        var _ = Object.class.getResource("Object.class");
        new Inflater().end();
        // The first Unix socket reads conf/net.properties.
        SocketChannel.open(StandardProtocolFamily.UNIX).close();
        try (DatagramChannel channel = DatagramChannel.open()) {
            var _ = channel.supportedOptions();
            var _ = Cipher.getMaxAllowedKeyLength("AES");
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    private static void lockMappings() throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/maps"), ISO_8859_1)) {
            Matcher mapping = MAPPING.matcher(line);
            if (mapping.matches()) {
                long start = Long.parseUnsignedLong(mapping.group(1), 16);
                String file = mapping.group(4);
                if (CODE_FILE.matcher(file).find()) {
                    MemoryLock.lock(start, Long.parseUnsignedLong(mapping.group(2), 16) - start);
                } else if (file.endsWith("/lib/modules") && Long.parseLong(mapping.group(3), 16) == 0) {
                    lockRuntimeImage(start);
                }
            }
        }
    }

    /** The JVM maps the whole image, more than half of which is never used. */
    private static void lockRuntimeImage(long address) throws IOException {
        BitSet blocks =
                RuntimeImageIndex.blocksOf(Path.of(System.getProperty("java.home"), "lib/modules"), RUNTIME_PARTS);
        long blockBytes = RuntimeImageIndex.BLOCK_BYTES;
        int first = blocks.nextSetBit(0);
        while (first >= 0) {
            int end = blocks.nextClearBit(first);
            MemoryLock.lock(address + first * blockBytes, (end - first) * blockBytes);
            first = blocks.nextSetBit(end);
        }
    }
}
