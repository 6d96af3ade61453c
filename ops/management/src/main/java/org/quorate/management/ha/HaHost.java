package org.quorate.management.ha;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.base.IpAddress;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.store.PveMount;
import org.quorate.host.BootId;
import org.quorate.host.WatchdogAvailability;
import org.quorate.host.systemd.UnitReport;
import org.quorate.management.OperationException;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.linux.LinuxHaAgents;
import org.quorate.management.spi.ClusterLogWriter;
import org.quorate.management.spi.HaAgents;
import org.quorate.management.spi.HostClock;
import org.quorate.management.spi.PmxcfsControl;

/**
 * What the HA operations need from a node.
 *
 * @param zone the time zone in which the status shows times
 * @param watchdogProblem supplies why the node has no usable watchdog and what to do, or nothing if it has one
 * @param bootId supplies the id of the node's present boot
 */
public record HaHost(
        ClusterFileSystem files,
        PmxcfsControl pmxcfs,
        HostClock time,
        ZoneId zone,
        ClusterLogWriter clusterLog,
        Supplier<Optional<String>> watchdogProblem,
        Ring ring,
        HaAgents agents,
        UnitExaminer units,
        AddressExaminer addresses,
        StorageExaminer storage,
        Supplier<String> bootId,
        Power power,
        Guard guard) {
    /** Asks corosync for the ids of the nodes in its ring. */
    @FunctionalInterface
    public interface Ring {
        List<Integer> members() throws OperationException;
    }
    /** Asks a node of the cluster about a unit. */
    @FunctionalInterface
    public interface UnitExaminer {
        /** Returns the node's report, or nothing if systemd does not run its units. */
        Optional<UnitReport> examine(String node, String unit) throws IOException;
    }

    /** Asks a node of the cluster about an address. */
    @FunctionalInterface
    public interface AddressExaminer {
        /** Returns whether the node has the address, and no other one in its subnet. */
        boolean isOnlyInSubnet(String node, IpAddress address) throws IOException;

        /** Returns who has the address, as far as the node can find out. */
        default AddressReports.Owners ownersOf(String node, IpAddress address) throws IOException {
            throw new IOException("it has no network of its own");
        }
    }

    /** Asks a node of the cluster about its storage. */
    @FunctionalInterface
    public interface StorageExaminer {
        /**
         * Returns clauses that say when the node's storage makes an isolation end in a reset.
         *
         * @param mayMount whether the service could mount a disk or import a pool
         */
        List<String> resetConditions(String node, boolean mayMount) throws IOException;
    }

    /** Begins the part of a node in a shutdown of the cluster. */
    @FunctionalInterface
    public interface Power {
        /** Switches nothing off. */
        Power NONE = (_, _, _) -> {};

        /**
         * Returns as soon as the node has begun.
         *
         * @param node empty for this node, which needs no /etc/pve
         * @param deadlineSeconds 0 for none
         */
        void shutDown(String node, int timeoutSeconds, int deadlineSeconds) throws IOException;
    }

    /** Tells what the fencing of this node rests on. The defaults are those of a physical machine without a guard. */
    public interface Guard {
        Guard NONE = new Guard() {};

        default boolean isInVirtualMachine() {
            return false;
        }

        /** Returns whether the guard of the node with this id answers now. */
        default boolean hears(int nodeId) {
            return false;
        }
    }

    /** Returns the host of a real node. */
    public static HaHost of(ManagedHost machine) {
        return new HaHost(
                new PveMount(new ManagedMountPoint(machine.files(), EtcPve.ROOT, machine.random())),
                machine.pmxcfs(),
                machine.time(),
                ZoneId.systemDefault(),
                machine.clusterLog(),
                WatchdogAvailability::problem,
                machine.ring()::members,
                new LinuxHaAgents(),
                new UnitReports(machine)::of,
                new AddressReports(machine),
                new StorageReports(machine),
                () -> bootIdOf(machine),
                new NodePower(machine),
                new NodeGuard(machine));
    }

    private static String bootIdOf(ManagedHost machine) {
        try {
            return machine.files().text(BootId.FILE).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    HaClock clock() {
        return new HaClock() {
            @Override
            public long monotonicMillis() {
                return Duration.ofNanos(time.nanoTime()).toMillis();
            }

            @Override
            public long epochSeconds() {
                return time.instant().getEpochSecond();
            }

            @Override
            public void sleep(long millis) {
                try {
                    time.pause(Duration.ofMillis(millis));
                } catch (InterruptedIOException e) {
                    throw new HaException("interrupted", e);
                }
            }
        };
    }
}
