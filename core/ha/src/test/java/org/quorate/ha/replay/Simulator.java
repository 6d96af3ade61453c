package org.quorate.ha.replay;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.HaTimes;
import org.quorate.ha.crm.Crm;
import org.quorate.ha.lrm.ExitReason;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.lrm.ProxmoxLrm;

/** Runs Quorate's CRM and LRM in the loop of Proxmox's simulator, so that their logs can be compared (spec 75 §8.3). */
final class Simulator {
    private static final long TIME_LIMIT = 10_000;
    private static final long QUIET_TIME = 500;
    private static final int LOOPS_BETWEEN_LISTS = 5;

    private final class Node {
        final Hardware.Machine machine;
        final ReplayDaemon crmSide;
        final ReplayDaemon lrmSide;

        @Nullable
        Crm crm;

        @Nullable
        LrmDaemon lrm;

        boolean restartsLrm;

        Node(Hardware.Machine machine) {
            this.machine = machine;
            crmSide = new ReplayDaemon(hardware, machine, "crm");
            lrmSide = new ReplayDaemon(hardware, machine, "lrm");
        }

        void startCrm() {
            crm = crm != null ? crm : new Crm(crmSide.environment(policy, random));
        }

        void startLrm() {
            lrm = lrm != null
                    ? lrm
                    : LrmDaemon.of(
                            lrmSide.environment(policy, random),
                            new ReplayGuests(hardware, machine, lrmSide),
                            new InlineWorkers());
        }
    }

    private final Hardware hardware;
    private final HaPolicy policy;
    private final RandomSource random = RandomSource.seeded(1);
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private final Map<String, Integer> skippedRounds = new HashMap<>();
    private boolean lrmHasWritten;
    private long nextListAt;

    Simulator(Hardware hardware, HaPolicy policy) {
        this.policy = policy;
        this.hardware = hardware;
        hardware.machines.forEach((name, machine) -> nodes.put(name, new Node(machine)));
    }

    void run(JsonNode commandLists) {
        hardware.log("info", 0, "hardware", "starting simulation");
        try {
            loop(commandLists.iterator());
            hardware.log("info", hardware.now, "hardware", "exit simulation - done");
        } catch (HaException | NumberFormatException failure) {
            hardware.log("err", hardware.now, "hardware", "exit simulation - " + failure.getMessage());
        }
    }

    private void loop(Iterator<JsonNode> lists) {
        long lastCommandAt = 0;
        int loops = 0;
        while (true) {
            runAllNodes();
            if (hardware.now < nextListAt || loops++ % LOOPS_BETWEEN_LISTS != 0) {
                continue;
            }
            if (lists.hasNext()) {
                for (JsonNode command : lists.next()) {
                    lastCommandAt = hardware.now;
                    execute(command.asText(), "cmdlist");
                }
            } else if (hardware.now - lastCommandAt > QUIET_TIME) {
                return;
            }
        }
    }

    private void runAllNodes() {
        long start = hardware.now;
        for (Node node : nodes.values()) {
            runCrm(node);
            runLrm(node);
            nodes.values().forEach(this::checkWatchdogs);
        }
        skippedRounds.replaceAll((_, count) -> Math.max(0, count - 1));
        hardware.now = Math.max(hardware.now, start + Math.max(20, 2 * nodes.size()));
        if (hardware.now > TIME_LIMIT) {
            throw new HaException("simulation end");
        }
        for (Node node : nodes.values()) {
            node.crmSide.now = hardware.now;
            node.lrmSide.now = hardware.now;
        }
    }

    private boolean skips(Node node, String kind) {
        boolean skips = skippedRounds.getOrDefault(kind, 0) > 0;
        if (skips && node.machine.name.equals(nodes.firstKey())) {
            hardware.log("info", hardware.now, "run-loop", "skipping " + kind.toUpperCase(Locale.ROOT) + " round");
        }
        return skips;
    }

    private void round(ReplayDaemon side, Runnable work) {
        side.now = hardware.now;
        work.run();
        hardware.now = ++side.now;
    }

    private void runCrm(Node node) {
        Crm crm = node.crm;
        if (crm == null || skips(node, "crm")) {
            return;
        }
        round(node.crmSide, crm::round);
        if (crm.hasEnded()) {
            node.crmSide.info("exit (loop end)");
            node.crm = null;
            ExitReason reason = node.machine.goingDown;
            if (reason != null) {
                execute("power " + node.machine.name + " off", reason.word());
                if (reason == ExitReason.REBOOT) {
                    execute("power " + node.machine.name + " on", reason.word());
                }
            }
        }
    }

    private void runLrm(Node node) {
        LrmDaemon lrm = node.lrm;
        if (lrm == null || skips(node, "lrm")) {
            return;
        }
        if (lrmHasWritten && lrm instanceof ProxmoxLrm proxmox) {
            proxmox.skipFirstStatus();
        }
        round(node.lrmSide, lrm::round);
        lrmHasWritten = lrm instanceof ProxmoxLrm proxmox && proxmox.hasWrittenFirstStatus();
        if (!lrm.hasEnded()) {
            return;
        }
        node.lrmSide.info("exit (loop end)");
        node.lrm = null;
        if (node.restartsLrm) {
            node.restartsLrm = false;
            node.startLrm();
        } else if (node.machine.goingDown != null) {
            execute("crm " + node.machine.name + " stop", node.machine.goingDown.word());
        } else {
            throw new HaException("unexpected LRM exit");
        }
    }

    private void checkWatchdogs(Node node) {
        if (Stream.concat(node.crmSide.timers.stream(), node.lrmSide.timers.stream())
                .anyMatch(timer -> (hardware.now - timer.updatedAt) * 1000 > HaTimes.CLIENT_TIMEOUT)) {
            execute("power " + node.machine.name + " off", "watchdog");
            node.machine.resets++;
            hardware.log(
                    "info",
                    hardware.now,
                    "hardware",
                    "server '" + node.machine.name + "' stopped by poweroff (watchdog)");
        }
    }

    private void execute(String command, String id) {
        hardware.log("info", hardware.now, id, "execute " + command);
        List<String> words = List.of(command.strip().split("\\s+"));
        String object = ServiceCommands.argument(words, 1, null);
        String action = ServiceCommands.argument(words, 2, "");
        List<String> rest = words.stream().skip(3).toList();
        switch (words.getFirst()) {
            case "delay" -> nextListAt = hardware.now + Long.parseLong(object);
            case "skip-round" ->
                skippedRounds.merge(object, action.isEmpty() ? 1 : Integer.parseInt(action), Integer::sum);
            case "service" -> ServiceCommands.execute(hardware, object, action, rest);
            default ->
                executeOn(requireNonNull(nodes.get(hardware.machine(object).name)), words.getFirst(), action, rest);
        }
    }

    private void executeOn(Node node, String command, String action, List<String> rest) {
        Hardware.Machine machine = node.machine;
        switch (command) {
            case "power" -> power(node, action.equals("on"));
            case "network" -> machine.connected = action.equals("on");
            case "pve-manager-version" -> machine.version = ServiceCommands.argument(rest, 0, null);
            case "crm" -> commandCrm(node, action, rest);
            case "cfs" -> {
                machine.failing.remove(action);
                if (ServiceCommands.argument(rest, 0, null).equals("fail")) {
                    machine.failing.add(action);
                }
            }
            case "reboot", "shutdown", "restart-lrm" -> {
                if (command.equals("restart-lrm")) {
                    node.restartsLrm = node.lrm != null;
                } else {
                    machine.goingDown = command.equals("reboot") ? ExitReason.REBOOT : ExitReason.SHUTDOWN;
                }
                if (node.lrm != null) {
                    node.lrm.requestExit(Objects.requireNonNullElse(machine.goingDown, ExitReason.RESTART));
                }
            }
            default -> throw new HaException("unknown command '" + command + "'");
        }
    }

    private void commandCrm(Node node, String action, List<String> rest) {
        switch (action) {
            case "start" -> node.startCrm();
            case "stop" -> Optional.ofNullable(node.crm).ifPresent(Crm::requestExit);
            case "enable-node-maintenance", "disable-node-maintenance" ->
                hardware.commands.add(action + " " + node.machine.name);
            case "disarm-ha" -> hardware.commands.add(action + " " + ServiceCommands.argument(rest, 0, null));
            case "arm-ha" -> hardware.commands.add(action);
            default -> throw new HaException("unknown crm action '" + action + "'");
        }
    }

    private void power(Node node, boolean on) {
        Hardware.Machine machine = node.machine;
        if (on && !machine.powered) {
            node.startCrm();
            node.startLrm();
            machine.failing.clear();
        } else if (!on && machine.powered) {
            if (node.crm != null) {
                node.crmSide.info("killed by poweroff");
            }
            if (node.lrm != null) {
                node.lrmSide.info("killed by poweroff");
            }
            node.crm = null;
            node.lrm = null;
            node.restartsLrm = false;
            node.crmSide.timers.clear();
            node.lrmSide.timers.clear();
            machine.running.clear();
        }
        machine.powered = on;
        machine.connected = on;
        machine.goingDown = null;
    }
}
