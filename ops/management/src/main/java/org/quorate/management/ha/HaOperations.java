package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.Durability;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.peer.ApiJson;

/**
 * Runs the HA operations for the command line, the REST API and the dashboard. Each call reads the files again, so threads may share an
 * instance. Every method throws an {@link OperationException} with a message for the operator if it is refused or fails.
 */
public final class HaOperations {
    /** The error of Proxmox's {@code groupconfig} if there are no groups. The route returns an empty list instead. */
    public static final String NO_GROUPS = GroupOperations.migrated("index groups");

    /**
     * What an operation would do.
     *
     * @param result what the operation would return
     * @param changedFiles the contents that it would write, by path below {@code /etc/pve}
     */
    public record DryRun(
            HaRequest request, Map<String, String> parameters, JsonNode result, Map<String, String> changedFiles) {}

    private final HaHost host;
    private final OperatorConsole console;
    private final boolean isRoot;

    /** Creates the operations for root. The console receives warnings about lines of the files that are ignored. */
    public HaOperations(HaHost host, OperatorConsole console) {
        this(host, console, true);
    }

    private HaOperations(HaHost host, OperatorConsole console, boolean isRoot) {
        this.host = host;
        this.console = console;
        this.isRoot = isRoot;
    }

    /** Returns the operations for a caller who sees no secrets, and may add only instances that root has set up and unused addresses. */
    public HaOperations withoutRoot() {
        return new HaOperations(host, console, false);
    }

    /** Returns the refusal of an action, such as {@code change 'agent'}, for a caller other than root. */
    public static OperationException onlyRootCan(String action) {
        return new OperationException(
                OperationException.Kind.FORBIDDEN, "Permission check failed (only root@pam can " + action + ')');
    }

    /**
     * Validates the parameters, runs the operation, makes its changes durable, and returns the data of its answer. That
     * of most changes is JSON's null.
     */
    public JsonNode run(HaRequest request, Map<String, String> parameters) throws OperationException {
        if (!request.isChange() || request == HaRequest.SHUTDOWN) {
            return runWithoutSync(request, parameters);
        }
        try {
            StaleFiles.requireNoWait(host.pmxcfs(), host.time());
            JsonNode result = runWithoutSync(request, parameters);
            if (!result.has("blocking-resources")) {
                durabilityOf(request).ensure(host.pmxcfs(), console);
            }
            return result;
        } catch (IOException e) {
            throw StaleFiles.explain(e, host.pmxcfs());
        }
    }

    private static Durability durabilityOf(HaRequest change) {
        return switch (change) {
            case CONFIRM_OFF, DISARM, ENABLE_MAINTENANCE -> Durability.BEST_EFFORT;
            default -> Durability.REQUIRED;
        };
    }

    /** Runs an operation as a step of a command that syncs at its end. */
    JsonNode runWithoutSync(HaRequest request, Map<String, String> parameters) throws OperationException {
        ValidatedParameters valid = request.check(parameters);
        if (request == HaRequest.SHUTDOWN) {
            return ShutdownOperation.of(host, console, valid).order();
        }
        return HaFiles.query(host, console, isRoot, files -> {
            if (request.isChange()) {
                return change(request, valid, files);
            }
            return ApiJson.MAPPER.valueToTree(query(request, valid, files));
        });
    }

    /** Runs an operation with all its checks, but writes nothing and takes no lock. */
    public DryRun dryRun(HaRequest request, Map<String, String> parameters) throws OperationException {
        DryRunFileSystem files = new DryRunFileSystem(host.files());
        HaHost inMemory = new HaHost(
                files,
                host.pmxcfs(),
                host.time(),
                host.zone(),
                _ -> {},
                host.watchdogProblem(),
                host.ring(),
                host.agents(),
                host.units(),
                host.addresses(),
                host.storage(),
                host.bootId(),
                HaHost.Power.NONE,
                host.guard());
        JsonNode result = new HaOperations(inMemory, console, isRoot).runWithoutSync(request, parameters);
        return new DryRun(request, parameters, result, files.written());
    }

    /** Returns what an operator must read before confirming that a node is off. Nobody is asked about a node that would be refused. */
    public String warningOfConfirmOff(String node) throws IOException {
        StaleFiles.requireNoWait(host.pmxcfs(), host.time());
        DryRun _ = dryRun(HaRequest.CONFIRM_OFF, Map.of("node", node));
        Set<String> services = new HaOperations(host, _ -> {})
                .snapshot()
                .status()
                .servicesOn(node)
                .keySet();
        return "WARNING: If " + node
                + " is running and merely unreachable, its services will run twice, which can destroy"
                + " their data.\nServices of " + node + ": "
                + (services.isEmpty() ? "none" : String.join(", ", services));
    }

    /** Returns the full id of the service that the parameters name, which may be by a guest's number. */
    public String sidOf(HaRequest request, Map<String, String> parameters) throws OperationException {
        ValidatedParameters valid = request.check(parameters);
        return HaFiles.query(host, console, files -> files.sid(valid));
    }

    /** Returns whether a command waits for the master. */
    public boolean hasQueuedCommands() throws OperationException {
        return HaFiles.query(host, console, files -> files.store.hasCommands());
    }

    public HaSnapshot snapshot() throws OperationException {
        return HaFiles.query(host, console, HaFiles::snapshot);
    }

    private Object query(HaRequest request, ValidatedParameters parameters, HaFiles files) {
        return switch (request) {
            case STATUS -> new HaStatusEntries(files.snapshot()).all();
            case STATUS_FILES -> files.statusFiles();
            case LIST_RESOURCES -> new ResourceOperations(files, host).list(parameters.text("type"));
            case READ_RESOURCE -> new ResourceOperations(files, host).read(files.sid(parameters));
            case LIST_RULES -> new RuleOperations(files).list(parameters.text("type"), parameters.text("resource"));
            case READ_RULE -> new RuleOperations(files).read(parameters.text("rule"));
            case LIST_GROUPS -> new GroupOperations(files).list();
            case READ_GROUP -> new GroupOperations(files).read(parameters.text("group"));
            case READ_OPTIONS -> new OptionOperations(files, console).read();
            case LIST_FENCE_DEVICES -> new FenceDeviceOperations(files, host).list();
            case TEST_FENCE_DEVICE -> new FenceDeviceOperations(files, host).test(parameters);
            case EXPLAIN -> ServiceExplanation.of(files, files.sid(parameters));
            default -> throw new IllegalArgumentException(request + " is a change");
        };
    }

    private JsonNode change(HaRequest request, ValidatedParameters parameters, HaFiles files) {
        CommandOperations commands = new CommandOperations(files, host, console);
        switch (request) {
            case MIGRATE, RELOCATE -> {
                return commands.move(request == HaRequest.MIGRATE ? "migrate" : "relocate", parameters);
            }
            case SET_OPTIONS -> new OptionOperations(files, console).set(parameters);
            case SET_FENCE_DEVICE -> new FenceDeviceOperations(files, host).set(parameters);
            case REMOVE_FENCE_DEVICE -> new FenceDeviceOperations(files, host).remove(parameters);
            case STOP -> commands.stop(parameters);
            case RESTART -> commands.restart(parameters);
            case CLEANUP -> commands.cleanUp(parameters);
            case ACCEPT_STALE -> commands.acceptStale(parameters);
            case ARM -> commands.queue("arm-ha");
            case DISARM -> commands.disarm(parameters.text("resource-mode"));
            case ENABLE_MAINTENANCE -> commands.setMaintenance(parameters.text("node"), true);
            case DISABLE_MAINTENANCE -> commands.setMaintenance(parameters.text("node"), false);
            case CONFIRM_OFF -> commands.confirmOff(parameters.text("node"));
            case ADD_RESOURCE -> new ResourceOperations(files, host).add(parameters, console);
            case SET_RESOURCE -> new ResourceOperations(files, host).set(parameters, console);
            case REMOVE_RESOURCE -> new ResourceOperations(files, host).remove(parameters);
            case ADD_RULE -> new RuleOperations(files).add(parameters);
            case SET_RULE -> new RuleOperations(files).set(parameters);
            case REMOVE_RULE -> new RuleOperations(files).remove(parameters.text("rule"));
            case ADD_GROUP -> new GroupOperations(files).add(parameters);
            case SET_GROUP -> new GroupOperations(files).set(parameters);
            case REMOVE_GROUP -> new GroupOperations(files).remove(parameters.text("group"));
            default -> throw new IllegalArgumentException(request + " is not a change");
        }
        return ApiJson.MAPPER.nullNode();
    }
}
