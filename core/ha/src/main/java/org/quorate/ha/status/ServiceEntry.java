package org.quorate.ha.status;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The entry of one service in manager_status. The master changes it in place. */
public final class ServiceEntry {
    public ServiceState state;
    public String node;

    /** Identifies the present instruction to the LRM, which reports its result under this id. It is empty if there is none. */
    public String uid;

    /** The node to which the service moves. */
    public @Nullable String target;

    /** The seconds that a stop may take before it is forced. */
    public @Nullable String timeout;

    /** The operator's pending command, such as {@code [migrate, NODE]}, or empty. The elements from the third on are JSON. */
    public List<String> command = List.of();

    /** The further parameters of the migration that is under way. */
    public Map<String, String> migrateOptions = Map.of();

    /** The state in the file if that is not known. {@link #state} is then {@code ERROR}, in which the service is left alone. */
    public @Nullable String unknownState;

    /** The members that are not known, as JSON. They end with the state, as they do under Proxmox's master. */
    Map<String, String> unknownMembers = Map.of();

    /** The nodes on which the present series of starts has failed. */
    public List<String> failedNodes = List.of();

    /** The node to which the service returns after its maintenance. */
    public @Nullable String maintenanceNode;

    /** Whether the LRM has reported a successful start. */
    public boolean running;

    public RunState runState = RunState.UNKNOWN;

    /** The fencing token, which grows whenever the service is handed to an LRM to be started, or 0. */
    public long token;

    /** Whether a host service has failed on its node and cannot move. It stays {@code started}, so it is retried and protected. */
    public boolean isFailing;

    /** When a host service that is failing begins a new series of starts, on the master's monotonic clock. This is not stored. */
    public long nextSeriesAtMillis;

    /** Counts the moves after failures that have interrupted other services, until the service recovers. This is not stored. */
    public int disruptiveMoves;

    /** When the last of those moves began, on the master's monotonic clock. This is not stored. */
    public long disruptedAtMillis;

    /** When {@link #running} was last set, on the master's monotonic clock. This is not stored. */
    public long runningSinceMillis;

    /** Counts the operator's cleanups. Each LRM forgets the service's failures when this changes. */
    public int cleanups;

    /** Counts the operator's restarts, so that a command can tell when its own has begun. */
    public int restarts;

    /** The last move, if it has failed. It ends when the service gets another node, at a cleanup, and after two days. */
    public @Nullable FailedMove failedMove;

    /** The {@link GuestReport#hangs} of all nodes, so that their limit outlasts a move and the restart of an LRM. */
    public List<Long> hangs = List.of();

    /** What is wrong with the data on the other nodes, if that keeps the service from a recovery or on a node in maintenance. */
    public String hold = "";

    public ServiceEntry(ServiceState state, String node, String uid) {
        this.state = state;
        this.node = node;
        this.uid = uid;
    }

    ServiceEntry copy() {
        ServiceEntry copy = new ServiceEntry(state, node, uid);
        copy.target = target;
        copy.timeout = timeout;
        copy.command = command;
        copy.migrateOptions = migrateOptions;
        copy.unknownState = unknownState;
        copy.unknownMembers = unknownMembers;
        copy.failedNodes = failedNodes;
        copy.maintenanceNode = maintenanceNode;
        copy.running = running;
        copy.runState = runState;
        copy.token = token;
        copy.isFailing = isFailing;
        copy.cleanups = cleanups;
        copy.restarts = restarts;
        copy.failedMove = failedMove;
        copy.hangs = hangs;
        copy.hold = hold;
        return copy;
    }

    /** Drops everything that belongs to one state only. */
    public void clearParameters() {
        target = null;
        timeout = null;
        command = List.of();
        migrateOptions = Map.of();
        unknownMembers = Map.of();
        running = false;
        isFailing = false;
        hold = "";
    }

    /** Returns the options of the pending command. Release 1.1.1 has left an empty text in their place. */
    public Map<String, String> commandOptions() {
        return command.size() > 2 && command.get(2).startsWith("{")
                ? Json.options(Json.parse(command.get(2), "cmd"))
                : Map.of();
    }

    /** Returns the state as the file spells it. */
    public String stateWord() {
        return unknownState == null ? state.word() : unknownState;
    }

    /** Returns whether the node's LRM needs its lock for the service. A later master may recover one in a state that is not known here. */
    public boolean needsLrmOf(String host) {
        return (state.isActive() || unknownState != null) && (node.equals(host) || host.equals(target));
    }

    /** Returns whether the service is on this node, and is not moving to another one. */
    public boolean staysOn(String host) {
        return node.equals(host) && (target == null || target.equals(host));
    }

    /** Returns the state that operators are shown, which is {@code error} for a service that is failing. */
    public ServiceState shownState() {
        return isFailing ? ServiceState.ERROR : state;
    }
}
