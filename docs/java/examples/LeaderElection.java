import java.util.Scanner;
import org.quorate.client.Cluster;

/**
 * One member leads. It stays the leader until it is gone; then another one becomes it, in the part of the cluster that has quorum. Each
 * leadership has a fencing token, so that what the leader acts on can refuse one that does not know yet that it is none.
 *
 * <pre>
 * docs/java/examples/run LeaderElection
 * </pre>
 */
final class LeaderElection {
    private LeaderElection() {}

    private static void tell(org.quorate.client.replicated.LeaderElection.Leadership now) {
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
                        cluster, "example-leader", LeaderElection::tell);
                Scanner input = new Scanner(System.in)) {
            while (input.hasNextLine()) {
                input.nextLine();
            }
        }
    }
}
