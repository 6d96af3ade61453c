package org.quorate.ha.daemons.linux;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.Machine.PowerOutcome;
import org.quorate.host.BootId;
import org.quorate.host.FenceAgent;
import org.quorate.host.SharedStorageScan;
import org.quorate.host.Subprocess;
import org.quorate.host.systemd.ShutdownUnits;
import org.quorate.host.systemd.Systemctl;

/** The machine that the manager runs on. */
public final class LinuxMachine implements Machine {
    /** The package creates this file before it goes back to a manager that knows nothing of leases. */
    private static final Path WITHOUT_LEASES = Path.of("/run/quorate/ha-without-leases");

    /** What {@code systemd-detect-virt} prints on a physical machine and in a container. It names only the innermost layer. */
    private static final Set<String> NOT_VIRTUAL = Set.of(
            "none",
            "openvz",
            "lxc",
            "lxc-libvirt",
            "systemd-nspawn",
            "docker",
            "podman",
            "rkt",
            "wsl",
            "proot",
            "pouch",
            "container-other");

    private static final int SECRET_BYTES = 32;

    @FunctionalInterface
    private interface PowerAction {
        PowerOutcome run(FenceAgent agent) throws IOException;
    }

    private final Consumer<String> warnings;
    private final String bootId;
    private final boolean isVirtual;
    private final Set<Path> suitableAgents = ConcurrentHashMap.newKeySet();
    private final SharedStorageWatch storage;

    /** Asks the machine for what does not change while the process runs. */
    public LinuxMachine(Consumer<String> warnings) {
        this.warnings = warnings;
        bootId = readBootId(warnings);
        isVirtual = detectHypervisor(warnings);
        storage = new SharedStorageWatch(new SharedStorageScan(), warnings);
    }

    @Override
    public String bootId() {
        return bootId;
    }

    @Override
    public boolean isVirtual() {
        return isVirtual;
    }

    @Override
    public boolean isLeavingLeases() {
        return Files.exists(WITHOUT_LEASES);
    }

    @Override
    public String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }

    @Override
    public SortedMap<String, String> sharedStorageOf(Set<String> sids) {
        return storage.of(sids);
    }

    @Override
    public Supplier<Optional<PowerOutcome>> switchOff(FenceDevice device) {
        return begin(device, agent -> {
            agent.switchOff();
            return PowerOutcome.OFF;
        });
    }

    @Override
    public long switchOffMillis(FenceDevice device) {
        return new FenceAgent(FenceAgent.DIRECTORY.resolve(device.agent()), device.parameters())
                .offTimeout()
                .toMillis();
    }

    @Override
    public Supplier<Optional<PowerOutcome>> queryPower(FenceDevice device) {
        return begin(device, agent -> agent.isOn() ? PowerOutcome.ON : PowerOutcome.OFF);
    }

    private Supplier<Optional<PowerOutcome>> begin(FenceDevice device, PowerAction action) {
        CompletableFuture<PowerOutcome> result = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("fence " + device.id()).start(() -> {
            try {
                result.complete(run(device, action));
            } catch (IOException e) {
                result.complete(new PowerOutcome(Objects.requireNonNullElse(e.getMessage(), e.toString())));
            } finally {
                // The master must get an answer even if this thread dies of an error.
                if (result.complete(new PowerOutcome("the manager has failed to run the agent; see its log"))) {
                    warnings.accept("an internal error has ended the call of the " + device);
                }
            }
        });
        return () -> result.isDone() ? Optional.of(result.resultNow()) : Optional.empty();
    }

    /** The device may come from an editor, or from a release that accepted any agent. */
    private PowerOutcome run(FenceDevice device, PowerAction action) throws IOException {
        Path program = FenceAgent.DIRECTORY.resolve(device.agent());
        Optional<String> objection =
                suitableAgents.contains(program) ? Optional.empty() : FenceAgent.objectionTo(program);
        if (objection.isPresent()) {
            return new PowerOutcome(objection.get(), true);
        }
        PowerOutcome outcome = action.run(new FenceAgent(program, device.parameters()));
        // An agent that cannot run prints no metadata either, so only one that has answered is remembered.
        suitableAgents.add(program);
        return outcome;
    }

    @Override
    public OptionalInt shutdownTimeout() {
        try {
            return OptionalInt.of(
                    Integer.parseInt(Files.readString(ShutdownUnits.MARKER).strip()));
        } catch (NoSuchFileException none) {
            return OptionalInt.empty();
        } catch (IOException | NumberFormatException e) {
            throw new HaException("cannot read " + ShutdownUnits.MARKER + ": " + e, e);
        }
    }

    @Override
    public void joinShutdown(int timeoutSeconds, int deadlineSeconds) {
        try {
            Systemctl.LOCAL.run(Systemctl.ANSWER_TIME, ShutdownUnits.begin(timeoutSeconds, deadlineSeconds));
        } catch (IOException e) {
            throw new HaException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String readBootId(Consumer<String> warnings) {
        try {
            return BootId.read();
        } catch (IOException e) {
            warnings.accept("this node takes no part in a shutdown of the cluster, because it cannot read "
                    + BootId.FILE + " - " + e);
            return "";
        }
    }

    /** Returns whether this machine is virtual. In doubt it is, because that rules out leases, which is the safe side. */
    public static boolean detectHypervisor(Consumer<String> warnings) {
        try {
            Subprocess.ProcessResult result = Subprocess.run(
                    Subprocess.builder(List.of("systemd-detect-virt")), new byte[0], Systemctl.ANSWER_TIME);
            String layer = new String(result.output(), UTF_8).strip();
            if (layer.isEmpty()) {
                throw new IOException(result.errors());
            }
            return !NOT_VIRTUAL.contains(layer);
        } catch (IOException e) {
            warnings.accept("assuming that this node is a virtual machine, because systemd-detect-virt has failed - "
                    + e.getMessage());
            return true;
        }
    }
}
