package org.quorate.cli.local;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.quorate.cli.playground.Observation;
import org.quorate.cli.playground.Playground;
import picocli.CommandLine.Option;

/**
 * What a command brings about on the nodes that run. They need up to 8 s to notice a loss and agree on a new
 * membership; whoever looks earlier sees the old one.
 */
final class Aftermath {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Option(names = "--no-wait", description = "Return at once, not when the other nodes have noticed (up to 8 s).")
    private boolean noWait;

    /**
     * Waits and tells what has changed.
     *
     * @param before from before the command
     * @param end whether nothing more is to come
     */
    void show(Playground playground, Observation before, Predicate<Observation> end) throws InterruptedException {
        System.out.flush();
        if (noWait) {
            return;
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        Observation now = Observation.of(playground);
        while (!end.test(now)) {
            if (System.nanoTime() - deadline > 0) {
                System.err.println("quorate: after " + PATIENCE.toSeconds() + " s the nodes have not settled:");
                System.err.print(now.table());
                return;
            }
            TimeUnit.MILLISECONDS.sleep(100);
            now = Observation.of(playground);
        }
        // which of them is gone the command has said
        now.sinceWithoutStops(before).forEach(System.out::println);
    }
}
