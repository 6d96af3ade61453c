package org.quorate.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.system.PmxcfsNode;
import org.quorate.system.StatusClient;

/**
 * Measures the requests that Proxmox's daemons send every few seconds. Each is also measured right after a guest's configuration has
 * changed, when no earlier answer is valid.
 */
final class GuestRequestBenchmark {
    private static final byte[] VERSIONS = StatusClient.request(1);
    private static final byte[] GUEST_LIST = StatusClient.request(3);

    /** The request for the properties {@code lock} and {@code tags} of all guests. */
    private static final byte[] PROPERTIES = StatusClient.request(13, "\0\0\0\0\2", "lock\0", "tags\0");

    /** Every guest takes at least this many bytes of a list. */
    private static final int BYTES_A_GUEST = 20;

    /** The rows are short, because each is the median of many requests. */
    private static final int PARTS_OF_A_MEASUREMENT = 4;

    private final BenchRound round;
    private final PmxcfsNode node;
    private final int guests;
    private final long millis;

    private GuestRequestBenchmark(BenchRound round, PmxcfsNode node, int guests) {
        this.round = round;
        this.node = node;
        this.guests = guests;
        this.millis = round.options().floodMillis() / PARTS_OF_A_MEASUREMENT;
    }

    static void measure(BenchRound round, List<PmxcfsNode> files) throws IOException {
        for (int guests : List.of(1000, 10_000)) {
            new GuestRequestBenchmark(round, files.getFirst(), guests).measureRows();
        }
    }

    private void measureRows() throws IOException {
        SampleTree tree = new SampleTree();
        for (int vmid = SampleTree.FIRST_VMID; vmid < SampleTree.FIRST_VMID + guests; vmid++) {
            tree.put(SampleTree.guestPath(vmid), SampleTree.guestConfig(vmid));
        }
        tree.installOn(node);
        PmxcfsBenchmark.start(List.of(node));
        measureRequest("cfs_update", VERSIONS, 0);
        measureRequest("guest list", GUEST_LIST, guests * BYTES_A_GUEST);
        measureRequest("properties", PROPERTIES, guests * BYTES_A_GUEST);
        measureVmlist();
    }

    private Path firstGuest() {
        return node.path(SampleTree.guestPath(SampleTree.FIRST_VMID));
    }

    private void measureRequest(String name, byte[] request, int leastBytes) {
        StatusClient client = node.statusClient();
        StatusClient.Timing unchanged = client.time(request, millis, null);
        StatusClient.Timing changed = client.time(request, millis, firstGuest());
        requireLength(name, Math.min(unchanged.bytes(), changed.bytes()), leastBytes);
        put(name, unchanged.medianNanos() / 1e3, changed.medianNanos() / 1e3);
    }

    private void measureVmlist() {
        Stopwatch.Work read =
                () -> requireLength(".vmlist", Files.readAllBytes(node.path(".vmlist")).length, guests * BYTES_A_GUEST);
        List<Long> unchanged = Stopwatch.repeat(millis, count -> read.run());
        List<Double> changed = new ArrayList<>();
        Stopwatch.repeat(millis, count -> {
            Files.write(firstGuest(), SampleTree.guestConfig(SampleTree.FIRST_VMID));
            changed.add(Stopwatch.millis(read));
        });
        put(".vmlist", unchanged.get(unchanged.size() / 2) / 1e3, BenchResultTable.median(changed) * 1e3);
    }

    private static void requireLength(String name, int bytes, int leastBytes) {
        if (bytes < leastBytes) {
            throw new AssertionError(name + " has only " + bytes + " bytes");
        }
    }

    private void put(String name, double unchangedMicros, double changedMicros) {
        round.put(guests + " guests: " + name + ", µs", unchangedMicros);
        round.put(guests + " guests: " + name + ", changed, µs", changedMicros);
    }
}
