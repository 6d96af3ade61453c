package org.quorate.ha.daemons.guest;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.store.PveStore;

/** Runs the resources of the types {@code vm} and {@code ct} on a node of Proxmox VE (spec 75 §11.2). */
public final class GuestDriver implements ResourceDriver {
    private static final int DEFAULT_STOP_SECONDS = 60;

    private final String node;
    private final ClusterFileSystem files;
    private final ProxmoxPerl perl;
    private final GuestProcesses processes;
    private final Consumer<String> log;

    /**
     * Creates the driver for this machine.
     *
     * @param log receives the progress of the guests' tasks
     */
    public GuestDriver(String node, ClusterFileSystem files, ProxmoxPerl perl, Consumer<String> log) {
        this(node, files, perl, GuestProcesses.LOCAL, log);
    }

    GuestDriver(
            String node, ClusterFileSystem files, ProxmoxPerl perl, GuestProcesses processes, Consumer<String> log) {
        this.node = node;
        this.files = files;
        this.perl = perl;
        this.processes = processes;
        this.log = log;
    }

    @Override
    public boolean supports(String type) {
        return switch (type) {
            case "vm" -> perl.has("PVE/API2/Qemu.pm");
            case "ct" -> perl.has("PVE/API2/LXC/Status.pm");
            default -> false;
        };
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        Set<String> running = new TreeSet<>();
        try {
            Set<String> containers = sids.stream().allMatch(GuestDriver::isVm) ? Set.of() : processes.containers();
            for (String sid : sids) {
                if (isVm(sid) ? processes.hasQemu(id(sid)) && !isOnlyBackedUp(sid) : containers.contains(id(sid))) {
                    running.add(sid);
                }
            }
        } catch (IOException e) {
            throw new HaException("cannot find out which guests run - " + e, e);
        }
        return running;
    }

    /** A backup of a stopped VM starts a QEMU that never executes the guest. In doubt, the VM runs. */
    private boolean isOnlyBackedUp(String sid) {
        try {
            boolean isLocked = files.read(PveStore.guestPath(sid, node))
                    .orElse("")
                    .lines()
                    .takeWhile(line -> !line.startsWith("["))
                    .anyMatch(line -> line.matches("lock:\\s*backup\\s*"));
            return isLocked && perl.qemuStatus(id(sid)).equals("prelaunch");
        } catch (IOException | HaException e) {
            log.accept("cannot find out whether " + sid + " runs only for a backup - " + e.getMessage());
            return false;
        }
    }

    @Override
    public void start(String sid) {
        task("start", sid);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        task("stop", sid, Integer.toString(timeoutSeconds.orElse(DEFAULT_STOP_SECONDS)));
    }

    @Override
    public boolean move(String sid, String target, boolean live) {
        boolean isOnline = live && isVm(sid);
        if (!isOnline && !running(List.of(sid)).isEmpty()) {
            stop(sid, OptionalInt.empty());
        }
        task("migrate", sid, target, isOnline ? "1" : "0");
        // Reading is never answered from the kernel's cache of attributes.
        return files.read(PveStore.guestPath(sid, node)).isEmpty();
    }

    /** Guests need no block, because Proxmox's own commands hand a managed guest to the manager. */
    @Override
    public void block(Set<String> unitSids) {}

    private void task(String operation, String sid, String... details) {
        List<String> arguments = new ArrayList<>(List.of(operation, ServiceIds.type(sid), node, id(sid)));
        arguments.addAll(List.of(details));
        try {
            perl.runTask(arguments, log);
        } catch (IOException e) {
            throw new HaException("cannot " + operation + " " + sid + " - " + e.getMessage(), e);
        }
    }

    private static boolean isVm(String sid) {
        return ServiceIds.type(sid).equals("vm");
    }

    private static String id(String sid) {
        String id = ServiceIds.name(sid);
        if (!id.matches("[0-9]{1,9}")) {
            throw new HaException("'" + sid + "' does not name a guest by its number");
        }
        return id;
    }
}
