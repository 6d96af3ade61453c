package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** Carries out the lines of crm_commands (spec 75 §4.1). */
final class CrmCommands {
    private static final Pattern MOVE = Pattern.compile("(migrate|relocate)\\s+(\\S+)\\s+(\\S+)");
    private static final Pattern STOP = Pattern.compile("stop\\s+(\\S+)\\s+(\\S+)");
    private static final Pattern RESTART = Pattern.compile("restart\\s+(\\S+)");
    private static final Pattern CLEANUP = Pattern.compile("cleanup\\s+(\\S+)");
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
        Matcher command = MOVE.matcher(line);
        if (command.matches()) {
            move(line, command.group(1), command.group(2), command.group(3));
        } else if (command.usePattern(STOP).matches()) {
            List<String> stop = List.of("stop", command.group(2));
            find(line, command.group(1)).ifPresent(entry -> {
                log.info("got crm command: " + line);
                entry.command = stop;
            });
        } else if (command.usePattern(RESTART).matches()) {
            find(line, command.group(1)).ifPresent(entry -> restart(line, command.group(1), entry));
        } else if (command.usePattern(CLEANUP).matches()) {
            find(line, command.group(1)).ifPresent(entry -> cleanUp(line, command.group(1), entry));
        } else if (command.usePattern(MAINTENANCE).matches()) {
            maintenance(line, command.group(1).equals("en"), command.group(2));
        } else if (command.usePattern(DISARM).matches()) {
            new Disarming(round).disarm(line, command.group(1));
        } else if (line.equals("arm-ha")) {
            new Disarming(round).arm(line);
        } else {
            log.error("unable to parse crm command: " + line);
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

    private void move(String line, String task, String sid, String target) {
        find(line, sid).ifPresent(entry -> {
            if (!status.isOnline(target)) {
                log.error("crm command error - node not online: " + line);
            } else if (entry.node.equals(target)) {
                log.info("ignore crm command - service already on target node: " + line);
            } else if (round.reports.isExcluded(target)) {
                log.error("crm command error - a fence agent is still switching the node off: " + line);
            } else if (!round.reports.canHost(sid, target)) {
                log.error("crm command error - the LRM of the node is not ready to run the service: " + line);
            } else {
                requestMove(line, task, sid, target);
            }
        });
    }

    /** Gives the command to the service and its positive partners, unless one cannot move or a negative partner is in the way. */
    void requestMove(String line, String task, String sid, String target) {
        if (round.hasPinnedPartner(sid)) {
            log.error("crm command error - a service that would move along has a damaged section: " + line);
            return;
        }
        for (String partner : round.selector.rules().negativePartners(sid)) {
            ServiceEntry other = status.services.get(partner);
            if (other != null && other.staysOn(target)) {
                log.error("crm command '" + line + "' error - service '" + partner + "' on node '" + target
                        + "' in negative affinity with service '" + sid + "'");
                return;
            }
        }
        log.info("got crm command: " + line);
        requireNonNull(status.services.get(sid)).command = List.of(task, target);
        for (String partner : round.selector.rules().positivePartners(sid)) {
            ServiceEntry other = status.services.get(partner);
            if (other != null
                    && !other.node.equals(target)
                    && !target.equals(other.target)
                    && round.reports.canHost(partner, target)) {
                log.info("crm command '" + line + "' - " + task + " service '" + partner + "' to node '" + target
                        + "' (service '" + partner + "' in positive affinity with service '" + sid + "')");
                other.command = List.of(task, target);
            }
        }
    }

    private void maintenance(String line, boolean enable, String node) {
        NodeState state = status.stateOf(node);
        if (!enable) {
            if (state != NodeState.MAINTENANCE) {
                log.warn("clearing maintenance of node " + node + " requested, but it's in state " + state.word());
            }
            status.maintenanceRequests.put(node, false);
        } else if (status.disarm != null) {
            log.warn("ignoring maintenance command for node " + node + " - HA stack is disarmed");
        } else if (state == NodeState.ONLINE) {
            status.maintenanceRequests.put(node, true);
        } else if (state == NodeState.MAINTENANCE) {
            log.info("ignoring crm command - node " + node + " is already in maintenance state");
        } else {
            log.error("crm command error - node not online: " + line);
        }
    }
}
