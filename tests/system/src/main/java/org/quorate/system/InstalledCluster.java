package org.quorate.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Three booted Debian machines with the package installed, which form a cluster with two links. */
public final class InstalledCluster implements AutoCloseable {
    public static final int NODES = 3;

    private final MachinePool pool;

    private InstalledCluster(MachinePool pool) {
        this.pool = pool;
    }

    /** Boots the machines, and returns when the last one has joined. */
    public static InstalledCluster create() throws IOException {
        return create(MachinePool.debianPackage());
    }

    /** Does the same with another package than that of this build. */
    public static InstalledCluster create(Path debianPackage) throws IOException {
        InstalledCluster cluster =
                new InstalledCluster(new MachinePool(NODES, MachinePool.plainImage("bookworm"), debianPackage));
        try {
            cluster.form();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private void form() {
        MachinePool.inParallel(pool.all(), MachinePool::install);
        pool.all().forEach(machine -> machine.await("test -e /etc/pve/local/pve-ssl.pem"));
        BootedMachine first = pool.machine(1);
        first.output("pvecm create lab" + links(first));
        for (BootedMachine joiner : List.of(pool.machine(2), pool.machine(3))) {
            joiner.output("printf '%s\\nyes\\n' '" + BootedMachine.PASSWORD + "' | pvecm add " + first.address(0)
                    + links(joiner));
        }
    }

    private static String links(BootedMachine machine) {
        return " --link0 " + machine.address(0) + " --link1 " + machine.address(1);
    }

    BootedMachine machine(int number) {
        return pool.machine(number);
    }

    /** Runs a command line as root on a machine, counted from 1, and returns its output. The command must succeed. */
    public String output(int number, String line) {
        return pool.machine(number).output(line);
    }

    /** Runs a command line on all machines at the same time. It must succeed on each. */
    public void onAll(String line) {
        MachinePool.inParallel(pool.all(), machine -> machine.output(line));
    }

    /** Repeats a command line on each machine until it succeeds there. */
    public void awaitOnAll(String line) {
        pool.all().forEach(machine -> machine.await(line));
    }

    @Override
    public void close() throws IOException {
        pool.close();
    }
}
