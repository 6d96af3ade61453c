package org.quorate.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.quorate.system.Deadline;
import org.quorate.system.InstalledCluster;

/**
 * Measures all services of idle machines that have a package installed, and two queries on them. The clusters of all packages run
 * side by side, so that they have the same age and share each disturbance.
 */
final class IdleNodeBenchmark {
    private static final List<String> UNITS = List.of("corosync", "pve-cluster", "quorate-api");
    private static final List<String> HA_UNITS = List.of("quorate-ha", "watchdog-mux");

    /** The time for the compilers to finish and the heaps to shrink after the warm-up of quorate-api. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private static final Duration WARM_UP_LIMIT = Duration.ofMinutes(5);
    private static final double TICKS_A_SECOND = 100;
    private static final List<String> QUERIES = List.of("pvecm status", "corosync-quorumtool -s");
    private static final int STATUS_RUNS = 5;

    /**
     * The sum over the processes of a unit, averaged over the machines.
     *
     * @param lockedMebibytes the part of the PSS that is locked pages of programs, libraries, jars and AOT caches
     * @param cpuSeconds the CPU time so far, including that of children that have exited
     */
    private record Usage(double pssMebibytes, double lockedMebibytes, double cpuSeconds, double uptimeSeconds) {}

    private final InstalledCluster cluster;
    private final List<BenchRound> rounds;
    private List<Usage> lastUsages = List.of();

    private IdleNodeBenchmark(InstalledCluster cluster, List<BenchRound> rounds) {
        this.cluster = cluster;
        this.rounds = rounds;
    }

    static void measure(List<BenchRound> rounds) {
        installAndMeasure(rounds, new ArrayList<>());
    }

    /** Installs a cluster for each contender of the remaining rounds, and measures when none is left. */
    private static void installAndMeasure(List<BenchRound> remaining, List<IdleNodeBenchmark> installed) {
        if (remaining.isEmpty()) {
            measureSideBySide(installed);
            return;
        }
        BenchRound first = remaining.getFirst();
        Predicate<BenchRound> isOwn = round -> round.contender().equals(first.contender());
        try (InstalledCluster cluster = InstalledCluster.create(first.debianPackage())) {
            installed.add(new IdleNodeBenchmark(
                    cluster, remaining.stream().filter(isOwn).toList()));
            installAndMeasure(remaining.stream().filter(isOwn.negate()).toList(), installed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void measureSideBySide(List<IdleNodeBenchmark> all) {
        BenchOptions options = all.getFirst().rounds.getFirst().options();
        Duration window = Duration.ofMillis(options.floodMillis());
        all.forEach(IdleNodeBenchmark::restart);
        all.forEach(IdleNodeBenchmark::awaitWarmUp);
        Deadline.in(SETTLING).elapse();
        all.forEach(IdleNodeBenchmark::readUsages);
        IntStream.range(0, options.rounds()).forEach(index -> {
            Deadline.in(window).elapse();
            all.forEach(each -> each.measureIdle(each.rounds.get(index).announced()));
        });
        IntStream.range(0, options.rounds())
                .forEach(index -> all.forEach(
                        each -> QUERIES.forEach(query -> each.measureQuery(each.rounds.get(index), query))));
        all.forEach(IdleNodeBenchmark::startHa);
        Deadline.in(SETTLING).elapse();
        IntStream.range(0, options.rounds()).forEach(index -> {
            Deadline.in(window).elapse();
            all.forEach(each -> each.measureWithHa(each.rounds.get(index)));
        });
    }

    /** Makes the services forget the joins, as a reboot would. */
    private void restart() {
        cluster.onAll("systemctl restart " + String.join(" ", UNITS));
        cluster.awaitOnAll("touch /etc/pve/probe");
    }

    /** The thread that warms up quorate-api has the lowest priority, so no fixed time is long enough for it. */
    private void awaitWarmUp() {
        String script =
                "cd /proc/$(systemctl show --value -p MainPID quorate-api)/task && if grep -shx rehearsal */comm; then sleep 2; fi";
        Deadline deadline = Deadline.in(WARM_UP_LIMIT);
        IntStream.rangeClosed(1, InstalledCluster.NODES)
                .forEach(number -> deadline.await(
                        "the end of the warm-up of quorate-api",
                        () -> cluster.output(number, script).isBlank(),
                        () -> "machine " + number + " is too busy"));
    }

    private void readUsages() {
        lastUsages = UNITS.stream().map(this::usage).toList();
    }

    private void measureIdle(BenchRound round) {
        List<Usage> earlier = lastUsages;
        readUsages();
        double cpu = 0;
        for (int i = 0; i < UNITS.size(); i++) {
            Usage before = earlier.get(i);
            Usage now = lastUsages.get(i);
            double percent =
                    (now.cpuSeconds() - before.cpuSeconds()) / (now.uptimeSeconds() - before.uptimeSeconds()) * 100;
            round.put("  " + UNITS.get(i) + ", PSS MiB", now.pssMebibytes());
            round.put("  " + UNITS.get(i) + ", CPU %", percent);
            cpu += percent;
        }
        round.put(
                "node, PSS MiB",
                lastUsages.stream().mapToDouble(Usage::pssMebibytes).sum());
        round.put(
                "  of which locked code, MiB",
                lastUsages.stream().mapToDouble(Usage::lockedMebibytes).sum());
        round.put("node, CPU %", cpu);
    }

    private void measureQuery(BenchRound round, String query) {
        String seconds = cluster.output(
                1,
                "TIMEFORMAT=%R; for _ in $(seq " + STATUS_RUNS + "); do time " + query
                        + " >/dev/null || exit; done 2>&1");
        round.put(
                query + ", ms",
                1000
                        * BenchResultTable.median(
                                seconds.lines().map(Double::valueOf).toList()));
    }

    private void startHa() {
        cluster.onAll("printf '[Service]\\nExecStart=/bin/sleep infinity\\n' >/etc/systemd/system/sleeper.service");
        cluster.output(1, "ha-manager add systemd:sleeper.service");
        cluster.awaitOnAll("systemctl is-active quorate-ha && systemctl is-active watchdog-mux");
    }

    private void measureWithHa(BenchRound round) {
        double total =
                UNITS.stream().mapToDouble(unit -> usage(unit).pssMebibytes()).sum();
        for (String unit : HA_UNITS) {
            double pss = usage(unit).pssMebibytes();
            round.put("  " + unit + ", PSS MiB", pss);
            total += pss;
        }
        round.put("node with HA, PSS MiB", total);
    }

    private Usage usage(String unit) {
        String script = """
                cd /proc; main=$(systemctl show --value -p MainPID UNIT); [ "$main" != 0 ] || exit
                for pid in $main $(pgrep -P $main); do
                    cat $pid/smaps; sed 's/.*) /Stat: /' $pid/stat
                done 2>/dev/null | awk -v uptime=$(cut -d ' ' -f 1 uptime) '
                    /^[0-9a-f]+-/ { isCode = $6 ~ "^/usr/" }
                    /^Pss:/ { pss += $2 }
                    /^Locked:/ && isCode { locked += $2 }
                    /^Stat:/ { ticks += $13 + $14 + $15 + $16 }
                    END { printf "%d %d %d %.2f", pss, locked, ticks, uptime }'
                """.replace("UNIT", unit);
        List<String[]> machines = IntStream.rangeClosed(1, InstalledCluster.NODES)
                .mapToObj(number -> cluster.output(number, script).strip().split(" "))
                .toList();
        return new Usage(
                average(machines, 0) / 1024,
                average(machines, 1) / 1024,
                average(machines, 2) / TICKS_A_SECOND,
                average(machines, 3));
    }

    private static double average(List<String[]> lines, int column) {
        return lines.stream()
                .mapToDouble(words -> Double.parseDouble(words[column]))
                .average()
                .orElseThrow();
    }
}
