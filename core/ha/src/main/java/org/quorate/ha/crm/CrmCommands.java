package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.ha.placement.MoveBlocker;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Carries out the lines of crm_commands (spec 75 §4.1). */
final class CrmCommands {
    private static final Pattern STOP = Pattern.compile("stop\\s+(\\S+)\\s+(\\S+)");
    private static final Pattern RESTART = Pattern.compile("restart\\s+(\\S+)");
    private static final Pattern CLEANUP = Pattern.compile("cleanup\\s+(\\S+)");
    private static final Pattern ACCEPT_STALE = Pattern.compile(StandbyData.ACCEPT + "\\s+(\\S+)");
    private static final Pattern MAINTENANCE = Pattern.compile("(en|dis)able-node-maintenance\\s+(\\S+)");
    private static final Pattern DISARM = Pattern.compile("disarm-ha\\s+(freeze|ignore)");

    private final Round round;
    private final ManagerStatus status;
    private final HaLog log;

    CrmCommands(Round round) {
        this.round = round;
        status = round.status;
        log = round.log;
    }

    void execute(String line) {
        Optional<MoveCommand> move = MoveCommand.parse(line);
        Matcher command = STOP.matcher(line);
        if (move.isPresent()) {
            move(move.get());
        } else if (command.matches()) {
            List<String> stop = List.of("stop", command.group(2));
            find(line, command.group(1)).ifPresent(entry -> {
                log.info("got crm command: " + line);
                entry.command = stop;
            });
        } else if (command.usePattern(RESTART).matches()) {
            find(line, command.group(1)).ifPresent(entry -> restart(line, command.group(1), entry));
        } else if (command.usePattern(CLEANUP).matches()) {
            find(line, command.group(1)).ifPresent(entry -> cleanUp(line, command.group(1), entry));
        } else if (command.usePattern(ACCEPT_STALE).matches()) {
            find(line, command.group(1)).ifPresent(entry -> acceptStale(line, command.group(1), entry));
        } else if (command.usePattern(MAINTENANCE).matches()) {
            maintenance(command.group(1).equals("en"), command.group(2));
        } else if (command.usePattern(DISARM).matches()) {
            new Disarming(round).disarm(line, command.group(1));
        } else if (line.equals("arm-ha")) {
            new Disarming(round).arm(line);
        } else {
            log.error("unable to parse crm command: " + line);
            round.noteNotUnderstood("the command '" + line + "'", "it was not carried out");
        }
    }

    private Optional<ServiceEntry> find(String line, String sid) {
        ServiceEntry entry = status.services.get(sid);
        if (entry == null) {
            log.error("crm command error - no such service: " + line);
        }
        return Optional.ofNullable(entry);
    }

    /** The requested state stays {@code started}, so the start follows the stop by itself. */
    private void restart(String line, String sid, ServiceEntry entry) {
        if (entry.state != ServiceState.STARTED || status.disarm != null || !entry.command.isEmpty()) {
            log.error("crm command error - service is not started, or has another command: " + line);
            return;
        }
        log.info("got crm command: " + line);
        entry.restarts++;
        round.change(sid, entry, ServiceState.REQUEST_STOP);
        // The LRM would stop these anyway, but the status would go on showing them as running.
        for (String dependent : round.configured.order().dependents(sid)) {
            ServiceEntry other = status.services.get(dependent);
            if (other != null && other.state == ServiceState.STARTED && other.command.isEmpty()) {
                round.change(dependent, other, ServiceState.REQUEST_STOP);
            }
        }
    }

    /** A service in the error state may still run, so it goes on only after its node has reported a stop or has been fenced. */
    private void cleanUp(String line, String sid, ServiceEntry entry) {
        if (status.disarm != null) {
            log.error("crm command error - HA stack is disarmed: " + line);
            return;
        }
        log.info("got crm command: " + line);
        round.env.event(
                HaEvent.Kind.SERVICE_CLEANED_UP, sid, "", "An operator has cleared the failures of " + sid + ".");
        entry.cleanups++;
        entry.disruptiveMoves = 0;
        entry.failedMove = null;
        entry.failedNodes = List.of();
        if (entry.state == ServiceState.ERROR) {
            round.change(sid, entry, ServiceState.REQUEST_STOP);
        } else if (entry.isFailing) {
            // The result under the old uid is the failure that is to be forgotten.
            entry.isFailing = false;
            entry.uid = Round.newUid(round.env);
        }
    }

    /** The command ends with the state of its entry, so it says nothing about a later loss. */
    private void acceptStale(String line, String sid, ServiceEntry entry) {
        if (entry.state != ServiceState.RECOVERY) {
            log.error("crm command error - service does not wait for a recovery: " + line);
            return;
        }
        log.warn("got crm command: " + line);
        Stream.concat(Stream.of(sid), round.selector.rules().positivePartners(sid).stream())
                .flatMap(each -> Stream.ofNullable(status.services.get(each)))
                .filter(each -> each.state == ServiceState.RECOVERY)
                .forEach(each -> each.command = List.of(StandbyData.ACCEPT));
    }

    private void move(MoveCommand move) {
        String line = move.describe();
        String sid = move.sid();
        String target = move.node();
        find(line, sid).ifPresent(entry -> {
            if (!status.isOnline(target)) {
                log.error("crm command error - node not online: " + line);
            } else if (entry.node.equals(target)) {
                log.info("ignore crm command '" + line + "' - service already on node '" + target + "'");
            } else if (round.reports.isExcluded(target)) {
                log.error("crm command error - a fence agent is still switching the node off: " + line);
            } else if (!round.reports.canHost(sid, target)) {
                log.error("crm command error - the LRM of the node is not ready to run the service: " + line);
            } else {
                round.data
                        .fault(sid, target)
                        .ifPresentOrElse(
                                fault -> log.error("crm command error - " + fault + ": " + line),
                                () -> requestMove(move));
            }
        });
    }

    /** Gives the command to the service and its positive partners, unless one cannot move or a rule is in the way. */
    void requestMove(MoveCommand move) {
        String line = move.describe();
        String sid = move.sid();
        String target = move.node();
        if (round.hasPinnedPartner(sid)) {
            log.error("crm command error - a service that would move along has a damaged section: " + line);
            return;
        }
        List<MoveBlocker> blockers = MoveBlocker.of(
                status,
                round.selector.rules(),
                sid,
                target,
                round.resource(sid).failback(),
                node -> round.selector.canHost().test(sid, node));
        for (MoveBlocker blocker : blockers) {
            log.error("crm command '" + line + "' error - service '" + blocker.sid()
                    + (blocker.isNodeAffinity()
                            ? "' is not allowed on node '" + target + "'"
                            : "' on node '" + target + "' in negative affinity with service '" + sid + "'"));
        }
        if (!blockers.isEmpty()) {
            return;
        }
        log.info("got crm command: " + line);
        // Proxmox's own tools leave the options out if a node is too old for them, so a migration is valid without
        // them. A refusal would break the web interface's button as soon as that sends a new option by default.
        move.options().forEach((name, value) -> {
            if (!round.env.view().hasMigrationOption(sid, name, value)) {
                String text =
                        "the option '" + name + "=" + value + "' of '" + move.task() + " " + sid + " " + target + "'";
                log.warn("ignoring " + text);
                round.noteNotUnderstood(text, "the migration was ordered without it");
            }
        });
        requireNonNull(status.services.get(sid)).command = commandFor(sid, move);
        for (String partner : round.selector.rules().positivePartners(sid)) {
            ServiceEntry other = status.services.get(partner);
            if (other != null
                    && !other.node.equals(target)
                    && !target.equals(other.target)
                    && round.reports.canHost(partner, target)) {
                log.info("crm command '" + line + "' - " + move.task() + " service '" + partner + "' to node '" + target
                        + "' (service '" + partner + "' in positive affinity with service '" + sid + "')");
                other.command = commandFor(partner, move);
            }
        }
    }

    /** Returns the command with those of its options that this service has. */
    private List<String> commandFor(String sid, MoveCommand move) {
        Map<String, String> options = new TreeMap<>(move.options());
        options.entrySet().removeIf(each -> !round.env.view().hasMigrationOption(sid, each.getKey(), each.getValue()));
        return options.isEmpty()
                ? List.of(move.task(), move.node())
                : List.of(move.task(), move.node(), MoveCommand.formatOptions(options));
    }

    private void maintenance(boolean enable, String node) {
        String ignoring = "ignoring maintenance mode request for node '" + node + "' - ";
        NodeState state = status.stateOf(node);
        if (!enable) {
            if (state != NodeState.MAINTENANCE) {
                log.warn("clearing maintenance of node " + node + " requested, but it's in state " + state.word());
            }
            status.maintenanceRequests.put(node, false);
        } else if (status.disarm != null) {
            log.warn(ignoring + "HA stack is disarmed");
        } else if (state == NodeState.MAINTENANCE && status.isMaintenanceRequested(node)) {
            log.info(ignoring + "node is already in maintenance state");
        } else if (state == NodeState.ONLINE || state == NodeState.MAINTENANCE) {
            // A node is also in maintenance while it shuts down with the policy migrate. Without the request, its
            // services would return after its boot.
            status.maintenanceRequests.put(node, true);
        } else {
            log.error(ignoring + "node is not online");
        }
    }
}
