import java.util.Scanner;
import org.quorate.client.Cluster;

/**
 * Demonstrates leader election. A member stays the leader until it fails or leaves, and then a member in the partition
 * with quorum takes over. Each term has a fencing token, with which a resource can reject a former leader that does not
 * know yet that it has been replaced.
 *
 * <pre>
 * docs/java/examples/run LeaderElection
 * </pre>
 */
final class LeaderElection {
    private LeaderElection() {}

    private static void print(org.quorate.client.replicated.LeaderElection.Leadership now) {
        if (now.isOwn()) {
            System.out.println("I lead, term " + now.term());
        } else if (now.leader().isPresent()) {
            System.out.println(now.leader().get() + " leads, term " + now.term());
        } else {
            System.out.println("nobody leads here");
        }
    }

    public static void main(String[] arguments) {
        try (Cluster cluster = Cluster.connect();
                var _ = org.quorate.client.replicated.LeaderElection.join(
                        cluster, "example-leader", LeaderElection::print);
                Scanner input = new Scanner(System.in)) {
            while (input.hasNextLine()) {
                input.nextLine();
            }
        }
    }
}
