import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Scanner;
import org.quorate.client.Cluster;
import org.quorate.client.ClusterTimeoutException;
import org.quorate.client.replicated.ReplicatedMap;

/**
 * Demonstrates a counter that is replicated to all members. Each line of standard input is a number to add, and every
 * member prints each new value.
 *
 * <pre>
 * docs/java/examples/run ReplicatedCounter
 * </pre>
 */
final class ReplicatedCounter {
    private static final String KEY = "count";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ReplicatedCounter() {}

    /** Adds with compare-and-set. If several members add at once, one succeeds and the others retry. */
    private static void add(ReplicatedMap map, long number) {
        boolean done = false;
        while (!done) {
            byte[] now = map.get(KEY).orElse(null);
            byte[] next = Long.toString((now == null ? 0 : Long.parseLong(new String(now, UTF_8))) + number)
                    .getBytes(UTF_8);
            done = now == null ? map.putIfAbsent(KEY, next, TIMEOUT) : map.replace(KEY, now, next, TIMEOUT);
        }
    }

    public static void main(String[] arguments) {
        try (Cluster cluster = Cluster.connect();
                ReplicatedMap map = ReplicatedMap.join(
                        cluster,
                        "example-counter",
                        (key, value) -> System.out.println(value == null ? "0" : new String(value, UTF_8)));
                Scanner input = new Scanner(System.in)) {
            System.out.println("add a number");
            while (input.hasNextLine()) {
                String line = input.nextLine();
                try {
                    add(map, Long.parseLong(line));
                } catch (NumberFormatException e) {
                    System.out.println("'" + line + "' is not a number");
                } catch (ClusterTimeoutException e) {
                    System.out.println("not now: " + line + " (" + e.getMessage() + ")");
                }
            }
        }
    }
}
