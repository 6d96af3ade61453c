package org.quorate.ha.replay;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.ha.PveManagerVersion;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.ResourceDriver;

/** The guests of one node in Proxmox's simulator, with the faults of the type {@code fa} (spec 75 §8.5). */
record ReplayGuests(Hardware hardware, Hardware.Machine machine, HaLog log) implements ResourceDriver {
    private static final int FAILING_STARTS = 1;
    private static final int FAILING_MOVES = 2;
    private static final int UNSTOPPABLE = 3;
    private static final int FAULTY_NODE = 5;

    /** From this version on, all guests of a simulated node have an identity. */
    private static final String FIRST_WITH_IDENTITY = "9.2.29";

    private static boolean isFaulty(String sid) {
        return ServiceIds.type(sid).equals("fa");
    }

    private static int digit(String sid, int position) {
        String digits = ServiceIds.name(sid);
        return isFaulty(sid) && digits.length() >= 3 && position < digits.length() ? digits.charAt(position) - '0' : 0;
    }

    private boolean failsHere(String sid) {
        return digit(sid, FAULTY_NODE) == 0 || machine.name.equals("node" + digit(sid, FAULTY_NODE));
    }

    private boolean isLocked(String sid, String task) {
        String lock = hardware.service(sid).get("lock");
        if (lock != null) {
            log.error("service '" + sid + "' locked (" + lock + "), unable to " + task + "!");
        }
        return lock != null;
    }

    @Override
    public boolean supports(String type) {
        return List.of("vm", "ct", "fa").contains(type);
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        return sids.stream().filter(machine.running::contains).collect(Collectors.toSet());
    }

    @Override
    public void start(String sid) {
        if (isFaulty(sid)) {
            if (failsHere(sid) && hardware.faultyStarts.merge(sid, 1, Integer::sum) <= digit(sid, FAILING_STARTS)) {
                return;
            }
            hardware.faultyStarts.remove(sid);
        }
        if (!isLocked(sid, "start")) {
            machine.running.add(sid);
            if (hardware.runningOn(sid).size() > 1) {
                hardware.doubleRuns.add(sid);
            }
        }
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        if (digit(sid, UNSTOPPABLE) == 0 && !isLocked(sid, "shutdown")) {
            machine.running.remove(sid);
        }
    }

    @Override
    public Optional<String> moveRefusal(String sid, String target, boolean live) {
        String version = hardware.machine(target).version;
        return PveManagerVersion.isBelow(version, FIRST_WITH_IDENTITY)
                        && !PveManagerVersion.isBelow(machine.version, FIRST_WITH_IDENTITY)
                ? Optional.of(
                        "node '" + target + "' runs Proxmox VE " + version + ", keeping the guest identity requires "
                                + FIRST_WITH_IDENTITY + " or newer - upgrade the node first")
                : Optional.empty();
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        if (isFaulty(sid)) {
            if (failsHere(sid) && hardware.faultyMoves.merge(sid, 1, Integer::sum) <= digit(sid, FAILING_MOVES)) {
                return false;
            }
            hardware.faultyMoves.remove(sid);
        }
        boolean runs = machine.running.contains(sid);
        boolean fallsBack = live && runs && ServiceIds.type(sid).equals("ct");
        if (fallsBack) {
            log.warn("unable to live migrate running container, fallback to relocate");
        }
        String task = live && !fallsBack ? "migrate" : "relocate";
        log.info("service " + sid + " - start " + task + " to node '" + target + "'");
        new TreeMap<>(options)
                .forEach((name, value) -> log.info("service " + sid + " migration - got option " + name + "=" + value));
        if (isLocked(sid, task)) {
            return false;
        }
        if (runs && task.equals("relocate")) {
            log.info("stopping service " + sid + " (relocate)");
            stop(sid, OptionalInt.empty());
            log.info("service status " + sid + " stopped");
        }
        hardware.service(sid).put("node", target);
        log.info("service " + sid + " - end " + task + " to node '" + target + "'");
        machine.running.remove(sid);
        hardware.machine(target).running.remove(sid);
        return true;
    }

    @Override
    public void block(Set<String> unitSids) {
        throw new UnsupportedOperationException("Proxmox has no units");
    }
}
