package org.quorate.simulation.ha;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.base.RandomSource;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.MoveCommand;
import org.quorate.ha.status.ShutdownOrder;
import org.quorate.ha.store.PveStore;

/**
 * An operator who works as {@code ha-manager} does, on any node that has quorum, and tries again after an error. The
 * operator never lies: a machine is confirmed to be off only while it is.
 */
public final class SimulatedOperator {
    /** What happens to the services while HA is disarmed (spec 75 §4.4). */
    public enum DisarmMode {
        FREEZE,
        IGNORE
    }

    private static final long RETRY_NANOS = 2 * HaSimulation.SECOND;
    private static final int COMMAND_TRIES = 5;
    public static final int SHUTDOWN_TIMEOUT_SECONDS = 60;

    /** A master that dies can lose a command (spec 75 §2.3), so the operator looks whether HA was armed. */
    private static final long LOOK_AGAIN_NANOS = 30 * HaSimulation.SECOND;

    private static final int MOST_ARM_COMMANDS = 4;

    private final HaSimulation all;
    private final RandomSource random;

    /** Whether each service that was added is to be managed. Each try writes the latest wish. */
    private final Map<String, Boolean> wishes = new TreeMap<>();

    private final Set<HaMachine> drained = new HashSet<>();

    private String failoverTime = "";
    private boolean isClusterSetUp;
    private boolean wantsDisarmed;
    private boolean hasDisarmed;
    private int sessions;

    SimulatedOperator(HaSimulation all, RandomSource random) {
        this.all = all;
        this.random = random;
    }

    /** Creates the guests and the settings as soon as the cluster can write, and adds the managed services. */
    void setUp() {
        all.threads().start(() -> {
            insist((mount, _) -> createGuests(mount));
            isClusterSetUp = true;
        });
        all.setup().services().stream()
                .filter(HaSetup.Service::isManaged)
                .forEach(service -> wishes.put(service.id(), true));
        writeResources();
    }

    private void createGuests(SimulatedMount mount) {
        mount.write("datacenter.cfg", "ha: shutdown_policy=" + word(all.setup().shutdown()) + "\n");
        mount.createDirectory("ha");
        mount.createDirectory("nodes");
        for (HaMachine machine : all.machines()) {
            mount.createDirectory("nodes/" + machine.name());
            createGuestDirectories(mount, machine.name());
        }
        for (HaSetup.Service declared : all.setup().services()) {
            ModelService service = all.service(declared.id());
            if (service.isGuest()) {
                mount.write(service.configurationOn(all.machine(declared.nodeId())), "memory: 512\n");
            }
        }
        if (all.setup().leases() != null) {
            writeOptions(mount);
            writeFenceDevices(mount);
        }
    }

    void writeFenceDevices(SimulatedMount mount) {
        if (!all.hasFenceDevices()) {
            return;
        }
        StringBuilder text = new StringBuilder();
        all.machines().forEach(machine -> text.append("node: " + machine.name() + "\n\tagent fence_ipmilan\n\n"));
        mount.createDirectory("priv");
        mount.write(SectionFormat.FENCE_DEVICES.path(), text.toString());
    }

    void createGuestDirectories(SimulatedMount mount, String node) {
        mount.createDirectory("nodes/" + node + "/qemu-server");
        if (all.services().stream().anyMatch(ModelService::isContainer)) {
            mount.createDirectory("nodes/" + node + "/lxc");
        }
    }

    private void writeOptions(SimulatedMount mount) {
        StringBuilder text = new StringBuilder();
        String options = (failoverTime.isEmpty() ? "" : "\tfailover-time " + failoverTime + "\n")
                + (all.isSaidNeverToPause() ? "\tlease-in-vms 1\n" : "");
        text.append(options.isEmpty() ? "" : "cluster: options\n" + options + "\n");
        for (ModelService service : all.services()) {
            if (service.isGuest() && !isolationLine(service).isEmpty()) {
                text.append("guest: " + service.name() + "\n" + isolationLine(service) + "\n");
            }
        }
        mount.write(SectionFormat.OPTIONS.path(), text.toString());
    }

    private static String isolationLine(ModelService service) {
        return service.onIsolation() == OnIsolation.AUTO ? "" : "\ton-isolation " + word(service.onIsolation()) + "\n";
    }

    /** Sets the failover time in seconds, or turns leases off with 0. The default time removes the setting. */
    public void setFailoverTime(int seconds) {
        failoverTime = seconds == 0 ? "off" : seconds == PromisedTimes.PATIENT ? "" : String.valueOf(seconds);
        all.times().onFailoverTime(seconds);
        configure(mount -> {
            writeOptions(mount);
            all.times().onChange();
        });
    }

    /** Orders the nodes that are present to stop their services and to power off. */
    public void shutDownCluster() {
        all.harm().onOrderToMove(all.services());
        all.threads()
                .start(() -> attempt((mount, store) -> {
                    SortedMap<String, String> boots = new TreeMap<>();
                    mount.enter(CallKind.CALL).members().stream()
                            .map(member -> all.machine(member.nodeId()))
                            .forEach(machine -> boots.put(machine.name(), machine.bootId()));
                    store.writeShutdownOrder(new ShutdownOrder(mount.wallClock(), SHUTDOWN_TIMEOUT_SECONDS, 0, boots));
                }));
    }

    /** Adds a service to HA, or sets its requested state to {@code started} or {@code ignored}. */
    public void setManaged(String serviceId, boolean isManaged) {
        if (isManaged || wishes.containsKey(serviceId)) {
            wishes.put(serviceId, isManaged);
            all.harm().onOrder();
            writeResources();
        }
    }

    /** Updates the node names in the sections of the units. */
    void onRenamed() {
        if (all.services().stream().anyMatch(service -> !service.isGuest() && hasAdded(service))) {
            configure(mount -> writeSections(mount, false));
        }
    }

    private void writeResources() {
        configure(mount -> {
            writeSections(mount, true);
            writeSections(mount, false);
        });
    }

    void configure(Consumer<SimulatedMount> writer) {
        all.threads().start(() -> {
            while (!isClusterSetUp) {
                all.threads().current().sleep(RETRY_NANOS);
            }
            insist((mount, store) -> store.locked(() -> writer.accept(mount)));
        });
    }

    private void writeSections(SimulatedMount mount, boolean ofGuests) {
        StringBuilder text = new StringBuilder();
        wishes.forEach((id, isManaged) -> {
            ModelService service = all.service(id);
            if (service.isGuest() == ofGuests) {
                text.append(sectionHead(service, isManaged))
                        .append(ofGuests ? "" : isolationLine(service) + disabledOnLine())
                        .append('\n');
                if (!isManaged) {
                    all.onUnmanaged(service);
                }
            }
        });
        mount.write(fileOf(ofGuests), text.toString());
    }

    private static String fileOf(boolean guests) {
        return guests ? "ha/resources.cfg" : "ha/quorate-resources.cfg";
    }

    private static String sectionHead(ModelService service, boolean isManaged) {
        return service.id().replace(":", ": ") + "\n\tstate " + (isManaged ? "started" : "ignored") + "\n";
    }

    /** No simulated unit starts at boot. Unless the master is told so, a new unit waits even for a node that is known to be off. */
    private String disabledOnLine() {
        // corosync.conf allows more names than the HA files, in which one such name would damage the section.
        String names = all.machines().stream()
                .map(HaMachine::name)
                .filter(name -> SectionFormat.refuseId("node", name).isEmpty())
                .collect(Collectors.joining(","));
        return names.isEmpty() ? "" : "\tdisabled-on " + names + "\n";
    }

    /** Returns whether this machine's tree asks for the service to run. */
    static boolean isConfiguredAsStarted(ModelService service, HaMachine machine) {
        String text = machine.peek(fileOf(service.isGuest()));
        return text != null && text.contains(sectionHead(service, true));
    }

    public void migrate(String serviceId, HaMachine target) {
        all.harm().onOrderToMove(List.of(all.service(serviceId)));
        // A move to a node with an even id comes as from a later web interface: as JSON, and with an option that is not
        // known.
        Map<String, String> options =
                target.nodeId() % 2 == 0 ? Map.of(MoveCommand.SKIP_CONFIG_CHECK, "1", "later", "1") : Map.of();
        command(new MoveCommand("migrate", serviceId, target.name(), options).line());
    }

    public void setMaintenance(HaMachine machine, boolean isOn) {
        if (isOn) {
            drained.add(machine);
            all.harm().onOrderToMove(all.services());
        }
        command((isOn ? "enable" : "disable") + "-node-maintenance " + machine.name());
    }

    private void command(String line) {
        all.threads().start(() -> attempt((_, store) -> store.queueCommand(line)));
    }

    public void disarm(DisarmMode mode) {
        wantsDisarmed = true;
        all.harm().onOrder();
        hasDisarmed = true;
        all.threads()
                .start(() -> keepTrying(
                        COMMAND_TRIES,
                        () -> wantsDisarmed,
                        (_, store) -> store.queueCommand("disarm-ha " + word(mode))));
    }

    /** Arms HA if it was disarmed, and repeats the command if it is lost. */
    public void arm() {
        if (!wantsDisarmed) {
            return;
        }
        wantsDisarmed = false;
        all.threads().start(() -> {
            for (int sent = 0; sent < MOST_ARM_COMMANDS && !wantsDisarmed; sent++) {
                hasDisarmed = true;
                keepTrying(Integer.MAX_VALUE, () -> !wantsDisarmed, (_, store) -> store.queueCommand("arm-ha"));
                hasDisarmed = wantsDisarmed;
                do {
                    all.threads().current().sleep(LOOK_AGAIN_NANOS);
                } while (!wantsDisarmed && all.machines().stream().noneMatch(SimulatedOperator::showsLostArmCommand));
            }
        });
    }

    private static boolean showsLostArmCommand(HaMachine machine) {
        String status = machine.peek(PveStore.MANAGER_STATUS);
        String commands = machine.peek(PveStore.COMMANDS);
        return machine.hasQuorum()
                && status != null
                && status.contains("\"disarm\"")
                && (commands == null || !commands.contains("arm-ha\n"));
    }

    /** Confirms that the machine is off, if it is, and keeps it off until the command has returned. */
    public void confirmOff(HaMachine machine) {
        if (machine.hasPower()) {
            return;
        }
        machine.holdOff();
        all.threads().start(() -> {
            confirmNow(machine);
            all.schedule(0, machine::releaseHold);
        });
    }

    boolean confirmNow(HaMachine machine) {
        boolean isDone = attempt((mount, store) -> {
            List<HaMachine> present = mount.enter(CallKind.CALL).members().stream()
                    .map(each -> all.machine(each.nodeId()))
                    .toList();
            if (present.contains(machine)) {
                throw new HaException("node '" + machine.name() + "' is online");
            }
            HaMachine own = mount.machine();
            store.confirmOff(
                    machine.name(),
                    "root@pam",
                    own.name(),
                    own.bootId(),
                    present.stream().map(HaMachine::name).toList());
            machine.confirmOff(present);
        });
        all.note(machine.nodeId(), isDone ? "is confirmed to be off" : "could not be confirmed to be off");
        return isDone;
    }

    /** Tries the work a few times, and returns whether it succeeded. */
    boolean attempt(BiConsumer<SimulatedMount, PveStore> work) {
        return keepTrying(COMMAND_TRIES, () -> true, work);
    }

    /** Tries the work until it succeeds. */
    void insist(BiConsumer<SimulatedMount, PveStore> work) {
        keepTrying(Integer.MAX_VALUE, () -> true, work);
    }

    /** Returns whether the work succeeded within that many tries, and while it was still wanted. */
    private boolean keepTrying(int tries, BooleanSupplier isWanted, BiConsumer<SimulatedMount, PveStore> work) {
        for (int tried = 0; tried < tries && isWanted.getAsBoolean(); tried++) {
            List<HaMachine> usable = all.members().stream()
                    .filter(machine -> machine.canWork() && machine.hasQuorum())
                    .toList();
            if (!usable.isEmpty() && tryOn(usable.get(random.nextInt(usable.size())), work)) {
                return true;
            }
            all.threads().current().sleep(RETRY_NANOS);
        }
        return false;
    }

    private boolean tryOn(HaMachine machine, BiConsumer<SimulatedMount, PveStore> work) {
        SimulatedMount mount =
                new SimulatedMount(machine, all.threads(), "operator" + ++sessions + "." + machine.nodeId());
        PveStore store = new PveStore(
                mount,
                Map::of,
                new SimulatedHaClock(machine, all.threads(), false),
                warning -> all.note(machine.nodeId(), "ha-manager: " + warning));
        try {
            work.accept(mount, store);
            all.onOperatorDone();
            return true;
        } catch (HaException failure) {
            all.note(machine.nodeId(), "ha-manager: " + failure.getMessage());
            return false;
        }
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    boolean wantsManaged(ModelService service) {
        return wishes.getOrDefault(service.id(), false);
    }

    boolean hasAdded(ModelService service) {
        return wishes.containsKey(service.id());
    }

    /** Returns whether the operator has disarmed HA, and has not yet been able to ask for it to be armed. */
    boolean hasDisarmed() {
        return hasDisarmed;
    }

    /** Returns whether the machine may be in maintenance. The command that ends it can be lost. */
    boolean hasDrained(HaMachine machine) {
        return drained.contains(machine);
    }
}
