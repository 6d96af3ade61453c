package org.quorate.cli.local;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalClusterSnapshot;
import picocli.CommandLine.Option;

/**
 * Waits for the running nodes to react to a command. They need about 8 s to detect a lost node and agree on a new
 * membership, and until then they report the old one.
 */
final class MembershipChangeWaiter {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Option(
            names = "--no-wait",
            description =
                    "Return immediately, without waiting up to 30 s for the new membership, or for HA services to move.")
    private boolean noWait;

    /**
     * Waits until the nodes have settled, and prints what has changed.
     *
     * @param before the state before the command
     * @param end whether a state is the expected final one
     * @return whether that state was reached, which is never the case with {@code --no-wait}
     */
    boolean show(LocalClusterDirectory directory, LocalClusterSnapshot before, Predicate<LocalClusterSnapshot> end)
            throws InterruptedException {
        System.out.flush();
        if (noWait) {
            return false;
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        LocalClusterSnapshot now = LocalClusterSnapshot.of(directory);
        while (!end.test(now)) {
            if (System.nanoTime() - deadline > 0) {
                System.err.println("quorate: after " + PATIENCE.toSeconds() + " s the nodes have not settled:");
                System.err.print(now.table());
                return false;
            }
            TimeUnit.MILLISECONDS.sleep(100);
            now = LocalClusterSnapshot.of(directory);
        }
        // The command has already printed which node it stopped.
        now.sinceWithoutStops(before).forEach(System.out::println);
        return true;
    }
}
