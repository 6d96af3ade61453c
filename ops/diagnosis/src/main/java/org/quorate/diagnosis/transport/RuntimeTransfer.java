package org.quorate.diagnosis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.host.Subprocess;

/**
 * Copies the doctor into the memory of other nodes; {@code receive.sh} is the other end. The connection may share its
 * link with corosync. So one small chunk is in flight at a time, and a pause leaves the link idle half of the time.
 */
final class RuntimeTransfer {
    /** A slave namespace follows the node's unmounts, so that it keeps no file system from failing over. */
    static final String REMOTE_COMMAND =
            "unshare --mount --propagation slave bash --norc -c 'read -r -t 30 -d \"\" script && eval \"$script\"' quorate-doctor";

    /** The files and the JVM take about half of this. */
    private static final int MIN_MEMORY_MIB = 384;

    private static final int CHUNK_BYTES = 128 << 10;

    /** Limits the rate to 100 Mbit/s. */
    private static final long NANOS_PER_BYTE = 80;

    private static final Pattern GREETING = Pattern.compile("(\\w{1,20}) (\\d{1,15})");

    private final byte[] archive;
    private final String architecture;

    /** @param architecture the CPU that the archive is for, as {@code uname -m} names it */
    RuntimeTransfer(byte[] archive, String architecture) {
        this.archive = archive.clone();
        this.architecture = architecture;
    }

    /** Packs the directory in which the doctor is installed. */
    static RuntimeTransfer of(Path home) throws IOException {
        Process tar = Subprocess.builder(List.of("tar", "-c", "-I", "gzip -3", "-f", "-", "-C", home.toString(), "."))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        byte[] archive = tar.getInputStream().readAllBytes();
        if (tar.onExit().join().exitValue() != 0) {
            throw new IOException("tar cannot read " + home + "; install the package quorate-doctor again");
        }
        return new RuntimeTransfer(archive, System.getProperty("os.arch").replace("amd64", "x86_64"));
    }

    /** Starts the receiver in a new session of {@link #REMOTE_COMMAND}, and throws if the node cannot run the doctor. */
    void prepare(ProbeSession session) throws IOException {
        try (InputStream script = Objects.requireNonNull(RuntimeTransfer.class.getResourceAsStream("receive.sh"))) {
            requireSuitable(session.ask(new String(script.readAllBytes(), UTF_8) + '\0'));
        }
    }

    void requireSuitable(String greeting) throws IOException {
        Matcher node = GREETING.matcher(greeting);
        if (!node.matches()) {
            throw new IOException("it does not report its architecture and its available memory");
        }
        if (!node.group(1).equals(architecture)) {
            throw new IOException("its architecture is " + node.group(1) + ", but this package is for " + architecture);
        }
        long availableMib = Long.parseLong(node.group(2)) >> 10;
        if (availableMib < MIN_MEMORY_MIB) {
            throw new IOException("it has only " + availableMib + " MiB of memory available, and the doctor requires "
                    + MIN_MEMORY_MIB + " MiB");
        }
    }

    /**
     * Sends the archive, and returns when the node's {@link ProbeServer} has started.
     *
     * @param onTurn runs when no other transfer is ahead of this one
     */
    void send(ProbeSession session, Runnable onTurn) throws IOException, InterruptedException {
        synchronized (this) {
            onTurn.run();
            for (int from = 0; from < archive.length; from += CHUNK_BYTES) {
                byte[] chunk = Arrays.copyOfRange(archive, from, Math.min(archive.length, from + CHUNK_BYTES));
                long beganNanos = System.nanoTime();
                String _ = session.ask(Integer.toString(chunk.length), chunk);
                long tookNanos = System.nanoTime() - beganNanos;
                TimeUnit.NANOSECONDS.sleep(Math.max(tookNanos, chunk.length * NANOS_PER_BYTE - tookNanos));
            }
        }
        String _ = session.ask("end");
    }
}
