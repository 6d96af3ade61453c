import java.time.Duration;
import java.util.Scanner;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.replicated.ClusterLock;

/**
 * Demonstrates a cluster-wide lock with a fencing token for each grant. A member loses the lock when it fails or is in
 * a partition without quorum. A member that was paused may not know that yet, so the protected resource must reject
 * stale tokens (see {@code FencingGate}).
 *
 * <p>The program reads the commands {@code lock} and {@code unlock} from standard input.
 *
 * <pre>
 * docs/java/examples/run FencedLock
 * </pre>
 */
final class FencedLock {
    private FencedLock() {}

    private static ClusterLock.Grant acquire(ClusterLock lock) {
        try {
            ClusterLock.Grant grant = lock.acquire(Duration.ofMinutes(1));
            System.out.println("locked, token " + grant.token());
            grant.onLost(() -> System.out.println("lost"));
            return grant;
        } catch (ClusterTimeoutException e) {
            System.out.println("not now: " + e.getMessage());
            return null;
        }
    }

    public static void main(String[] arguments) {
        try (Cluster cluster = Cluster.connect();
                ClusterLock lock = ClusterLock.join(cluster, "example-lock");
                Scanner input = new Scanner(System.in)) {
            System.out.println("lock or unlock");
            ClusterLock.Grant grant = null;
            while (input.hasNextLine()) {
                String line = input.nextLine();
                if (line.equals("lock") && (grant == null || !grant.isHeld())) {
                    grant = acquire(lock);
                } else if (line.equals("unlock") && grant != null) {
                    grant.close();
                    grant = null;
                    System.out.println("unlocked");
                } else {
                    System.out.println("'" + line + "': lock once, then unlock");
                }
            }
        }
    }
}
