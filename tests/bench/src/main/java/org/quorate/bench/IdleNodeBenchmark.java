package org.quorate.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.quorate.system.Deadline;
import org.quorate.system.InstalledCluster;

/** Measures all services of idle machines that have the package installed. Each round starts the services again. */
final class IdleNodeBenchmark {
    private static final List<String> UNITS = List.of("corosync", "pve-cluster", "quorate-api");
    private static final List<String> HA_UNITS = List.of("quorate-ha", "watchdog-mux");

    /** The time for the warm-up of quorate-api, and for the heaps to shrink after it. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private static final double TICKS_A_SECOND = 100;

    /**
     * The sum over the processes of a unit, averaged over the machines.
     *
     * @param cpuSeconds the CPU time so far, including that of children that have exited
     */
    private record Usage(double pssMebibytes, double cpuSeconds) {}

    private final InstalledCluster cluster;

    private IdleNodeBenchmark(InstalledCluster cluster) {
        this.cluster = cluster;
    }

    static void measure(List<BenchRound> rounds) {
        System.setProperty(
                "interop.package",
                rounds.getFirst().options().debianPackage().orElseThrow().toString());
        try (InstalledCluster cluster = InstalledCluster.create()) {
            cluster.onAll("printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/sleeper.service");
            rounds.forEach(round -> new IdleNodeBenchmark(cluster).measure(round.announced()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void measure(BenchRound round) {
        cluster.onAll("systemctl restart " + String.join(" ", UNITS));
        cluster.awaitOnAll("touch /etc/pve/probe");
        Deadline.in(SETTLING).elapse();
        measureIdle(round);

        cluster.output(1, "ha-manager add systemd:sleeper.service");
        cluster.awaitOnAll("systemctl is-active quorate-ha && systemctl is-active watchdog-mux");
        Deadline.in(Duration.ofMillis(round.options().floodMillis())).elapse();
        double total =
                UNITS.stream().mapToDouble(unit -> usage(unit).pssMebibytes()).sum();
        for (String unit : HA_UNITS) {
            double pss = usage(unit).pssMebibytes();
            round.put("  " + unit + ", PSS MiB", pss);
            total += pss;
        }
        round.put("node with HA, PSS MiB", total);
        cluster.output(1, "ha-manager remove systemd:sleeper.service");
        cluster.onAll("systemctl stop " + String.join(" ", HA_UNITS) + " && rm -f /run/quorate/ha-started");
    }

    private void measureIdle(BenchRound round) {
        long started = System.nanoTime();
        List<Usage> before = UNITS.stream().map(this::usage).toList();
        Deadline.in(Duration.ofMillis(round.options().floodMillis())).elapse();
        double seconds = (System.nanoTime() - started) / 1e9;
        double pss = 0;
        double cpu = 0;
        for (int i = 0; i < UNITS.size(); i++) {
            Usage now = usage(UNITS.get(i));
            double percent = (now.cpuSeconds() - before.get(i).cpuSeconds()) / seconds * 100;
            round.put("  " + UNITS.get(i) + ", PSS MiB", now.pssMebibytes());
            round.put("  " + UNITS.get(i) + ", CPU %", percent);
            pss += now.pssMebibytes();
            cpu += percent;
        }
        round.put("node, PSS MiB", pss);
        round.put("node, CPU %", cpu);
    }

    private Usage usage(String unit) {
        String script = """
                cd /proc; main=$(systemctl show --value -p MainPID UNIT); [ "$main" != 0 ] || exit
                for pid in $main $(pgrep -P $main); do
                    echo $(awk '/^Pss:/ { print $2 }' $pid/smaps_rollup) $(sed 's/.*) //' $pid/stat | awk '{ print $12 + $13 + $14 + $15 }')
                done 2>/dev/null | awk '{ pss += $1; ticks += $2 } END { print pss, ticks }'
                """.replace("UNIT", unit);
        List<String[]> machines = IntStream.rangeClosed(1, InstalledCluster.NODES)
                .mapToObj(number -> cluster.output(number, script).strip().split(" "))
                .toList();
        return new Usage(average(machines, 0) / 1024, average(machines, 1) / TICKS_A_SECOND);
    }

    private static double average(List<String[]> lines, int column) {
        return lines.stream()
                .mapToLong(words -> Long.parseLong(words[column]))
                .average()
                .orElseThrow();
    }
}
