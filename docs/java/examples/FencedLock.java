import java.time.Duration;
import java.util.Scanner;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.replicated.ClusterLock;

/**
 * A lock that one member has at a time, with a fencing token for each grant. A member that is gone, or in a part of the cluster without
 * quorum, has lost it; what it does with it after a long pause is for the resource to refuse, by the token (FencingGate).
 *
 * <p>Lines of the standard input: {@code lock}, {@code unlock}.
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
