package org.quorate.ha.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaStore;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.LrmStatusJson;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.OffConfirmation;
import org.quorate.ha.status.OffConfirmationsJson;
import org.quorate.ha.status.ShutdownOrder;

/** Keeps the files of the HA manager where Proxmox has them (spec 75 §2). Every method throws {@link HaException} if it fails. */
public final class PveStore implements HaStore {
    public static final String MANAGER_STATUS = "ha/manager_status";
    public static final String COMMANDS = "ha/crm_commands";
    public static final String CONFIRMATIONS = "ha/confirmed_off";

    public static final String SHUTDOWN = "ha/shutdown";
    public static final String OBJECTIONS = "ha/objections";
    public static final String OFF_MARKS = "priv/off-nodes";
    public static final String LEASE_KEY = "priv/ha-lease.key";

    private static final String LOCK = "domain-ha";
    private static final long LOCK_TIMEOUT_MILLIS = 10_000;
    private static final long LOCK_RETRY_MILLIS = 200;
    private static final long REWRITE_MILLIS = 500;

    private final ClusterFileSystem files;
    private final Supplier<Map<String, String>> guestHomes;
    private final HaClock clock;
    private final Consumer<String> warnings;
    private final ConfigurationReader configuration;
    private final LastGoodCopies copies;
    private final SecretFiles secrets;
    private final MasterTerm term;
    private final LrmStatusFiles lrmFiles;
    private final Set<String> pathsWithContent = new HashSet<>();
    private boolean locked;

    /** A daemon reads these several times in each round, and with thousands of services parsing them is most of its work. */
    private String statusText = "";

    private ManagerStatus status = new ManagerStatus();
    private Resources resources = new Resources(new TreeMap<>(), "");
    private List<SectionFile> sourcesOfResources = List.of();
    private Map<String, String> homesOfResources = Map.of();

    /**
     * Creates a store for one thread.
     *
     * @param guestHomes supplies the node of each guest, by service id
     * @param warnings receives what is ignored in a configuration file, once for each content of the file
     */
    public PveStore(
            ClusterFileSystem files,
            Supplier<Map<String, String>> guestHomes,
            HaClock clock,
            Consumer<String> warnings) {
        this.files = files;
        this.guestHomes = guestHomes;
        this.clock = clock;
        this.warnings = warnings;
        configuration = new ConfigurationReader(this::settledText, warnings);
        term = new MasterTerm(files);
        lrmFiles = new LrmStatusFiles(files);
        secrets = new SecretFiles(files, this::put, clock);
        copies = new LastGoodCopies(
                configuration,
                path -> configuration.withSecrets(path, text(path)),
                (path, text) -> put(path, SecretFiles.COPIES.contains(path) ? secrets.concealKnown(text) : text),
                warnings);
    }

    public static String lrmStatusPath(String node) {
        return "nodes/" + node + "/lrm_status";
    }

    public static String guestPath(String sid, String node) {
        return guestDirectory(sid, node) + "/" + ServiceIds.name(sid) + ".conf";
    }

    private static String guestDirectory(String sid, String node) {
        return "nodes/" + node + (ServiceIds.type(sid).equals("ct") ? "/lxc" : "/qemu-server");
    }

    private String text(String path) {
        return files.read(path).orElse("");
    }

    /** An editor empties or removes a file before it writes the new content, and that moment must not count as a removal. */
    private String settledText(String path) {
        String text = text(path);
        // Nobody edits a secret. If their directory is deleted, a wait for each would let the watchdog expire.
        if (path.startsWith(ResourceSecrets.DIRECTORY)) {
            return text;
        }
        if (text.isEmpty() && pathsWithContent.remove(path)) {
            clock.sleep(REWRITE_MILLIS);
            text = text(path);
        }
        if (!text.isEmpty()) {
            pathsWithContent.add(path);
        }
        return text;
    }

    private void put(String path, String content) {
        createDirectories(path.substring(0, path.lastIndexOf('/')));
        files.write(path, content);
        if (content.isEmpty()) {
            pathsWithContent.remove(path);
        }
    }

    private void createDirectories(String path) {
        if (files.modificationTime(path).isEmpty()) {
            if (path.contains("/")) {
                createDirectories(path.substring(0, path.lastIndexOf('/')));
            }
            files.createDirectory(path);
        }
    }

    /** Does the work under the lock that guards the configuration files and the commands. It waits up to 10 s. Calls may be nested. */
    public void locked(Runnable work) {
        long deadline = clock.monotonicMillis() + LOCK_TIMEOUT_MILLIS;
        while (!tryLocked(work)) {
            if (clock.monotonicMillis() >= deadline) {
                throw new HaException("cfs-lock '" + LOCK + "' error: got lock request timeout");
            }
            clock.sleep(LOCK_RETRY_MILLIS);
        }
    }

    @Override
    public boolean tryLocked(Runnable work) {
        if (locked) {
            work.run();
            return true;
        }
        if (!PveLocks.tryCreate(files, LOCK)) {
            return false;
        }
        locked = true;
        try {
            work.run();
            return true;
        } finally {
            locked = false;
            unlock();
        }
    }

    private void unlock() {
        try {
            files.delete(PveLocks.path(LOCK));
        } catch (HaException failure) {
            warnings.accept("unable to release the lock '" + LOCK + "', which expires in two minutes - "
                    + failure.getMessage());
        }
    }

    /** Reads a configuration file, in which damaged sections have their last good meaning. */
    public SectionFile read(SectionFormat format) {
        return configuration.read(format);
    }

    @Override
    public void keepLastGood(long statusTerm) {
        copies.update(statusTerm);
    }

    /** Writes a configuration file. The caller must have read it within the same {@link #locked}. */
    public void write(SectionFile file) {
        String text = file.text();
        if (SecretFiles.FILES.contains(file.format().path())
                && (configuration.hasSeenSecrets() || ResourceSecrets.exposes(text))) {
            secrets.write(file.format().path(), text, () -> copies.noteWritten(file));
        } else {
            put(file.format().path(), text);
            copies.noteWritten(file);
        }
    }

    @Override
    public void concealSecrets() {
        if (configuration.hasSeenSecrets() && secrets.areExposed()) {
            // If another process has the lock, the next round tries again.
            boolean _ = tryLocked(secrets::move);
        }
    }

    /** Refuses a file that {@link #write} would refuse, so that a change of two files can fail before the first. */
    public static void requireWritable(SectionFile file) {
        String _ = file.text();
    }

    @Override
    public OptionalLong modificationTime(String path) {
        return files.modificationTime(path);
    }

    @Override
    public boolean isMarkedOff(String node) {
        return files.read(OFF_MARKS + '/' + node).isPresent();
    }

    @Override
    public void queueCommand(String command) {
        if (command.chars().anyMatch(Character::isISOControl)) {
            throw new HaException("a CRM command cannot contain control characters");
        }
        locked(() -> put(COMMANDS, text(COMMANDS) + command + "\n"));
    }

    /** Records the operator's word that the node is powered off. The caller checks that the node is absent. */
    public void confirmOff(String node, String user, String ownNode, String ownBoot, Collection<String> present) {
        locked(() -> confirmOff(node, user, readLrmTimestamp(node), ownNode, ownBoot, present));
    }

    @Override
    public void confirmOff(
            String node, String user, long lrmTimestamp, String ownNode, String ownBoot, Collection<String> present) {
        SortedMap<String, String> observers = new TreeMap<>();
        for (String observer : present) {
            GuardReport guard = readLrmStatus(observer).guard();
            if (guard != null) {
                observers.put(observer, guard.boot());
            }
        }
        // This node's LRM may not have had quorum since the boot.
        observers.put(ownNode, ownBoot);
        locked(() -> {
            SortedMap<String, OffConfirmation> confirmations = readConfirmations();
            confirmations.put(node, new OffConfirmation(clock.epochSeconds(), lrmTimestamp, user, observers));
            put(CONFIRMATIONS, OffConfirmationsJson.format(confirmations));
        });
    }

    @Override
    public ManagerStatus readManagerStatus() {
        String text = text(MANAGER_STATUS);
        if (!text.equals(statusText)) {
            status = ManagerStatusJson.parse(text);
            statusText = text;
        }
        return status.copy();
    }

    @Override
    public void writeManagerStatus(ManagerStatus changed) {
        createDirectories("ha");
        term.write(ManagerStatusJson.format(changed));
    }

    @Override
    public void claimTerm(String node, String id, Set<String> nodes) {
        createDirectories("ha");
        term.claim(node, id, nodes);
    }

    @Override
    public boolean holdsTerm() {
        return term.isHeld();
    }

    @Override
    public Optional<String> readTermHolder() {
        return term.holder();
    }

    @Override
    public ClusterOptions readOptions() {
        return ClusterOptions.of(read(SectionFormat.OPTIONS));
    }

    @Override
    public Map<String, FenceTopology> readFenceTopologies() {
        return FenceTopology.byNode(read(SectionFormat.FENCE_DEVICES));
    }

    @Override
    public ShutdownOrder readShutdownOrder() {
        return ShutdownOrder.parse(text(SHUTDOWN));
    }

    @Override
    public Objections readObjections() {
        try {
            return Objections.parse(text(OBJECTIONS));
        } catch (HaException unreadable) {
            // What is not known must not hold up a recovery.
            warnings.accept("the preflight's objections are ignored - " + unreadable.getMessage());
            return Objections.parse("");
        }
    }

    public void writeShutdownOrder(ShutdownOrder order) {
        put(SHUTDOWN, order.format());
    }

    @Override
    public String leaseKey(Supplier<String> generator) {
        if (text(LEASE_KEY).isBlank()) {
            locked(() -> {
                if (text(LEASE_KEY).isBlank()) {
                    put(LEASE_KEY, generator.get() + "\n");
                }
            });
        }
        String key = text(LEASE_KEY).strip();
        if (!key.matches("\\p{Graph}{32,1024}")) {
            throw new HaException("/etc/pve/" + LEASE_KEY + " is damaged; delete it, and a new key is made");
        }
        return key;
    }

    @Override
    public LrmStatus readLrmStatus(String node) {
        return lrmFiles.newest(node);
    }

    @Override
    public long readLrmTimestamp(String node) {
        return lrmFiles.stored(node).timestamp();
    }

    @Override
    public void writeLrmStatus(String node, LrmStatus changed) {
        put(lrmStatusPath(node), LrmStatusJson.format(changed));
    }

    @Override
    public Resources readResources() {
        SectionFile guests = read(SectionFormat.RESOURCES);
        SectionFile units = read(SectionFormat.UNITS);
        SectionFile options = read(SectionFormat.OPTIONS);
        Map<String, String> homes = guestHomes.get();
        List<SectionFile> sources = List.of(guests, units, options);
        if (!sources.equals(sourcesOfResources) || !homes.equals(homesOfResources)) {
            resources = Resources.of(guests, units, options, homes);
            homesOfResources = new HashMap<>(homes);
        }
        sourcesOfResources = sources;
        return resources;
    }

    @Override
    public SectionFile readRules() {
        return read(SectionFormat.RULES);
    }

    @Override
    public Groups readGroups() {
        return new Groups(read(SectionFormat.GROUPS));
    }

    @Override
    public HaSettings readSettings() {
        return configuration.readDatacenter().settings();
    }

    @Override
    public List<String> takeCommands() {
        List<String> commands = new ArrayList<>();
        // Most rounds have no command, and then need no lock and no write.
        if (hasCommands()) {
            locked(() -> {
                text(COMMANDS).lines().filter(line -> !line.isBlank()).forEach(commands::add);
                put(COMMANDS, "");
            });
        }
        return commands;
    }

    @Override
    public boolean hasCommands() {
        return !text(COMMANDS).isEmpty();
    }

    @Override
    public boolean isQueued(String command) {
        return text(COMMANDS).lines().anyMatch(command::equals);
    }

    @Override
    public void requestStopped(String sid) {
        locked(() -> {
            SectionFile file = read(SectionFormat.ofService(sid));
            file.get(sid).map(resource -> resource.with("state", "stopped")).ifPresent(stopped -> {
                if (file.isDamaged(sid)) {
                    // The stop is under way, and the master would start the service again if nothing recorded it.
                    copies.amend(file, stopped);
                    warnings.accept("the section of '" + sid
                            + "' is damaged; add 'state stopped' when you correct it, or the service starts again");
                } else {
                    write(file.with(stopped));
                }
            });
        });
    }

    @Override
    public void dropCheck(String sid) {
        Supplier<Optional<Section>> orphan = () -> read(SectionFormat.OPTIONS)
                .get(ServiceIds.name(sid))
                .filter(own -> ResourceOption.CHECK_KEYS.stream()
                                .anyMatch(key -> own.get(key).isPresent())
                        && !readResources().bySid().containsKey(sid));
        try {
            if (orphan.get().isPresent()) {
                locked(() -> orphan.get().ifPresent(own -> deleteGuestOptions(own.id(), ResourceOption.CHECK_KEYS)));
            }
        } catch (HaException failure) {
            warnings.accept("unable to delete the check of the removed '" + sid + "' - " + failure.getMessage());
        }
    }

    /** Deletes these keys from the guest's section of quorate.cfg, and the section with its last key. The caller holds the lock. */
    private void deleteGuestOptions(String id, Collection<String> keys) {
        SectionFile options = read(SectionFormat.OPTIONS);
        options.get(id).ifPresent(own -> {
            Section rest = own;
            for (String key : keys) {
                rest = rest.without(key);
            }
            write(rest.properties().isEmpty() ? options.without(id) : options.with(rest));
        });
    }

    @Override
    public void addRulesOf(Groups groups) {
        locked(() -> {
            // The migration cannot be undone, and an unreadable line may be a group or name one.
            Stream.of(groups.file(), readRules(), read(SectionFormat.RESOURCES)).forEach(SectionFile::requireIntact);
            write(groups.permanentRules(readRules(), readResources().bySid().values()));
        });
    }

    @Override
    public void ungroupResources(Groups groups) {
        locked(() -> {
            SectionFile file = read(SectionFormat.RESOURCES);
            write(file.withSections(
                    file.sections().stream().map(groups::ungrouped).toList()));
        });
    }

    @Override
    public void deleteGroups() {
        locked(() -> {
            SectionFile remarks = read(SectionFormat.GROUPS).withSections(List.of());
            if (remarks.text().isEmpty()) {
                files.delete(SectionFormat.GROUPS.path());
            } else {
                write(remarks);
            }
        });
    }

    @Override
    public Optional<String> removeGuestLock(String sid, String node, Set<String> kinds) {
        List<String> lines = new ArrayList<>(List.of(text(guestPath(sid, node)).split("\n", -1)));
        // The sections of snapshots follow the main part, and have locks of their own.
        for (int i = 0; i < lines.size() && !lines.get(i).startsWith("["); i++) {
            String kind = lines.get(i).startsWith("lock:")
                    ? lines.get(i).substring("lock:".length()).strip()
                    : "";
            if (kinds.contains(kind)) {
                files.write(
                        guestPath(sid, node),
                        String.join(
                                "\n",
                                Stream.concat(
                                                lines.stream().limit(i),
                                                lines.stream().skip(i + 1L))
                                        .toList()));
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }

    @Override
    public String readGuest(String sid, String node) {
        return text(guestPath(sid, node));
    }

    @Override
    public void moveGuest(String sid, String from, String to) {
        if (from.equals(to)) {
            return;
        }
        createDirectories(guestDirectory(sid, to));
        try {
            files.rename(guestPath(sid, from), guestPath(sid, to));
        } catch (HaException failure) {
            throw new HaException(
                    "rename '" + guestPath(sid, from) + "' to '" + guestPath(sid, to) + "' failed - "
                            + failure.getMessage(),
                    failure);
        }
    }

    @Override
    public SortedMap<String, OffConfirmation> readConfirmations() {
        String text = text(CONFIRMATIONS);
        try {
            return OffConfirmationsJson.parse(text);
        } catch (HaException damaged) {
            // This must not block the recovery of guarded nodes, and the next confirmation replaces the file.
            warnings.accept("no node counts as confirmed off, because " + damaged.getMessage());
            return new TreeMap<>();
        }
    }

    @Override
    public void removeConfirmations(Set<String> nodes) {
        locked(() -> {
            SortedMap<String, OffConfirmation> confirmations = readConfirmations();
            confirmations.keySet().removeAll(nodes);
            put(CONFIRMATIONS, OffConfirmationsJson.format(confirmations));
        });
    }
}
