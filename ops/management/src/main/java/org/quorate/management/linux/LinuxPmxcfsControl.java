package org.quorate.management.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.quorate.ha.store.Members;
import org.quorate.host.FsControlClient;
import org.quorate.host.FsControlFrame;
import org.quorate.host.StandardPaths;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.management.OperationException;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.PmxcfsControl;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.file.DurableFile;

/**
 * Sends requests to the control socket of pmxcfs. Unlike an fsync on the mount, they can time out, hold no lock of the
 * kernel, and are refused with a reason.
 */
public record LinuxPmxcfsControl(Path socket) implements PmxcfsControl {
    static final LinuxPmxcfsControl OF_THE_MACHINE =
            new LinuxPmxcfsControl(StandardPaths.PMXCFS_RUN.resolve("control.sock"));

    private static final int FRESHNESS_SECONDS = 3;
    private static final int QUERY_SECONDS = 10;
    private static final int CHANGE_SECONDS = 30;

    /** This is longer than the longest call timeout of pmxcfs. */
    private static final int LONGEST_SECONDS = 115;

    @Override
    public void sync(int timeoutSeconds) throws IOException {
        boolean _ = within(timeoutSeconds, this::requestSync);
    }

    @Override
    public void syncWhileResponsive(int timeoutSeconds) throws IOException {
        boolean _ = within(timeoutSeconds, this::requestSync, this::isResponsive);
    }

    private boolean requestSync() throws IOException {
        if (ask("sync").isEmpty() && equals(OF_THE_MACHINE)) {
            syncWithoutSocket();
        }
        return true;
    }

    private boolean isResponsive() {
        try {
            return within(QUERY_SECONDS, () -> ask("members").isPresent());
        } catch (IOException noAnswer) {
            return false;
        }
    }

    private static void syncWithoutSocket() throws IOException {
        // Proxmox's pmxcfs ignores fsync, and has its latest changes in SQLite's log.
        Path log = StandardPaths.PMXCFS_STATE.resolve("config.db-wal");
        if (Files.exists(log)) {
            DurableFile.sync(log);
        }
    }

    @Override
    public Freshness freshness() {
        try {
            String answer = within(FRESHNESS_SECONDS, () -> ask("freshness").orElse(""));
            String obstacle = "";
            Map<String, Long> ages = new HashMap<>();
            for (String line : answer.split("\n", -1)) {
                String[] words = line.split(" ", 2);
                if (words[0].equals("obstacle")) {
                    obstacle = words[1];
                } else if (line.matches("[^ ]+ \\d+")) {
                    ages.put(words[0], Long.valueOf(words[1]));
                }
            }
            return new Freshness(obstacle, ages);
        } catch (IOException e) {
            return new Freshness(
                    e.getCause() instanceof TimeoutException ? "pmxcfs hangs, or its disk does" : "", Map.of());
        }
    }

    @Override
    public String proxmoxVersion(String node) {
        try {
            return versionIn(Pve2Client.LOCAL.status(node, "kv/version-info"));
        } catch (PosixException noAnswer) {
            // That must not keep a node from joining. Without a version, a node gets no ticket.
            return "";
        }
    }

    static String versionIn(String announcement) {
        return ApiJson.parse(announcement.getBytes(UTF_8)).path("version").asText();
    }

    @Override
    public List<AwaitedNode> awaitedNodes() throws IOException {
        return within(QUERY_SECONDS, () -> {
            List<Long> ids = ask("health").stream()
                    .flatMap(String::lines)
                    .filter(line -> line.startsWith("newer-files-on "))
                    .flatMap(line -> Stream.of(line.split(" ")).skip(1))
                    .map(Long::valueOf)
                    .toList();
            if (ids.isEmpty()) {
                return List.of();
            }
            Members members = Members.parse(ask("members").orElse(""));
            return ids.stream()
                    .map(id -> new AwaitedNode(id, nameOf(id, members)))
                    .toList();
        });
    }

    private static String nameOf(long id, Members members) {
        return members.nodes().stream()
                .filter(node -> (int) node.id() == (int) id)
                .map(Members.Node::name)
                .findFirst()
                .orElse("");
    }

    @Override
    public boolean acceptStaleFiles() throws IOException {
        return within(CHANGE_SECONDS, () -> ask("accept-stale").equals(Optional.of("true")));
    }

    @Override
    public boolean markQuorumForced() throws IOException {
        return within(CHANGE_SECONDS, () -> ask("mark-forced").equals(Optional.of("true")));
    }

    /** Returns the answer, or nothing if the pmxcfs is Proxmox's or does not know the request. */
    private Optional<String> ask(String request) throws IOException {
        FsControlClient pmxcfs;
        try {
            pmxcfs = new FsControlClient(socket, FsControlFrame.LARGEST_ANSWER);
        } catch (SocketException nobodyListens) {
            if (equals(OF_THE_MACHINE) && Files.isSymbolicLink(StandardPaths.ETC_PVE.resolve("local"))) {
                return Optional.empty();
            }
            throw new IOException(
                    "pmxcfs is not running (" + socket + ": " + nobodyListens.getMessage() + ')', nobodyListens);
        }
        try (pmxcfs) {
            FsControlFrame answer = pmxcfs.ask(FsControlFrame.request(request));
            return switch (answer.number()) {
                case 0 -> Optional.of(new String(answer.data(), UTF_8));
                case Errno.ENOSYS -> Optional.empty();
                default -> throw new OperationException(answer.word());
            };
        } catch (EOFException closed) {
            throw new IOException("pmxcfs has stopped", closed);
        }
    }

    private static <T> T within(int seconds, Callable<T> exchange) throws IOException {
        return within(seconds, exchange, () -> false);
    }

    private static <T> T within(int seconds, Callable<T> exchange, BooleanSupplier mayTakeLonger) throws IOException {
        FutureTask<T> task = new FutureTask<>(exchange);
        Thread thread = Thread.ofPlatform().daemon().name("pmxcfs request").start(task);
        int limit = seconds;
        try {
            if (!thread.join(Duration.ofSeconds(seconds)) && mayTakeLonger.getAsBoolean()) {
                limit = LONGEST_SECONDS;
            }
            return task.get(limit - seconds, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new IOException("pmxcfs has not answered within " + limit + " s; a node's disk may hang", late);
        } catch (InterruptedException e) {
            throw LinuxThreads.interrupted();
        } catch (ExecutionException e) {
            throw OperationException.of(e.getCause() instanceof Exception cause ? cause : e);
        } finally {
            // The interrupt closes the channel.
            task.cancel(true);
        }
    }
}
