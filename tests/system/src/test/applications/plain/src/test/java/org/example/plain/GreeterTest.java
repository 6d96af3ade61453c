package org.example.plain;

import java.time.Duration;
import java.util.List;
import org.quorate.testkit.ClusterTest;
import org.quorate.testkit.TestCluster;

class GreeterTest {
    @ClusterTest(nodes = 3)
    void everybodyHearsTheGreeting(TestCluster nodes) {
        List<Greeter> greeters = nodes.nodeIds().stream()
                .map(id -> new Greeter(nodes.connect(id)))
                .toList();
        greeters.getFirst().greet("hello");
        nodes.await(
                "the greeting",
                () -> greeters.stream().allMatch(each -> each.heard().equals(List.of("hello"))),
                Duration.ofSeconds(5));
    }
}
