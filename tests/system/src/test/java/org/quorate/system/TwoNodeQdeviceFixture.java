package org.quorate.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Two test machines with a QDevice, and qnetd on a third. */
final class TwoNodeQdeviceFixture implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /**
     * This is a quarter of the default, like the ring's timeouts. corosync-qnetd disconnects an unresponsive client
     * after 1.2 times this value.
     */
    private static final int DEVICE_TIMEOUT_MS = 2500;

    private final Cluster cluster;
    private final Map<Integer, List<MachineService>> parts = new HashMap<>();
    private final List<PmxcfsMachineService> trees = new ArrayList<>();

    TwoNodeQdeviceFixture(String name, NodeImplementation first, NodeImplementation second) {
        cluster = Cluster.of(name, RingSettings.quick().withQuorumDevice(DEVICE_TIMEOUT_MS), first, second);
        for (ClusterNode node : cluster.nodes()) {
            trees.add(new PmxcfsMachineService(node));
            // The services are listed in the order in which they start.
            parts.put(node.id(), List.of(new Daemon(node), new Device(cluster, node), trees.getLast()));
        }
    }

    ClusterNode node(int id) {
        return cluster.node(id);
    }

    List<MachineService> parts(int id) {
        return parts.getOrDefault(id, List.of());
    }

    MachineService device(int id) {
        return parts(id).get(1);
    }

    /** Starts everything and waits until it works. */
    void form() {
        cluster.startQnetd();
        parts(1).getFirst().start();
        parts(2).getFirst().start();
        cluster.awaitRingOfAll(LIMIT);
        for (int i = 1; i < parts(1).size(); i++) {
            parts(1).get(i).start();
            parts(2).get(i).start();
        }
        awaitBoth();
    }

    void unplug(int id) {
        cluster.faults().unplug(id, 0);
    }

    void plug(int id) {
        cluster.faults().plug(id, 0);
    }

    void awaitBoth() {
        await("both machines to work", LIMIT, List.of(1, 2));
    }

    /** Waits until all services work on this machine without the other one. */
    void awaitAlone(int id) {
        await("machine " + id + " to continue alone", LIMIT, List.of(id));
    }

    private void await(String what, Duration limit, List<Integer> ids) {
        Deadline.in(limit)
                .await(
                        what,
                        () -> ids.stream().allMatch(id -> parts(id).stream().allMatch(part -> part.works(ids.size()))),
                        () -> ids.stream()
                                .flatMap(id -> parts(id).stream())
                                .map(part -> part + (part.works(ids.size()) ? " works" : " does not work") + ":\n"
                                        + part.log())
                                .collect(Collectors.joining("\n\n")));
    }

    @Override
    public void close() {
        trees.forEach(PmxcfsMachineService::close);
        cluster.close();
    }

    private record Daemon(ClusterNode node) implements MachineService {
        @Override
        public void start() {
            node.start();
        }

        @Override
        public void kill() {
            node.kill();
        }

        @Override
        public void stop() {
            node.shutDown();
        }

        @Override
        public void pause() {
            node.pause();
        }

        @Override
        public void resume() {
            node.resume();
        }

        @Override
        public boolean works(int nodes) {
            String status = node.run("corosync-quorumtool", "-s").stdout();
            return status.matches("(?s).*Nodes: +" + nodes + "\n.*Quorate: +Yes\n.*");
        }

        @Override
        public String log() {
            return node.log().toString();
        }
    }

    private static final class Device implements MachineService {
        private final Cluster cluster;
        private final ClusterNode node;
        private @Nullable QdeviceTestProcess process;

        Device(Cluster cluster, ClusterNode node) {
            this.cluster = cluster;
            this.node = node;
        }

        private QdeviceTestProcess process() {
            if (process == null) {
                throw new IllegalStateException("the device of " + node + " was never started");
            }
            return process;
        }

        @Override
        public void start() {
            process = cluster.startQdevice(node.id());
        }

        @Override
        public void kill() {
            process().kill();
        }

        @Override
        public void stop() {
            process().stop();
        }

        @Override
        public void pause() {
            process().pause();
        }

        @Override
        public void resume() {
            process().resume();
        }

        @Override
        public boolean works(int nodes) {
            return process().votes();
        }

        @Override
        public String log() {
            return process().log();
        }

        @Override
        public String toString() {
            return "the device of " + node;
        }
    }
}
