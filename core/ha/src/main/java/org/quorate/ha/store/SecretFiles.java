package org.quorate.ha.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.status.LrmStatus;

/**
 * Keeps the {@link ResourceSecrets} of the resources' files, and of their last good copies, in files that only root can read. While a
 * node has a manager that cannot read those, the secrets of host services are in the clear. No such manager knows the checks of guests.
 *
 * <p>The file of a secret is written before the first reference to it, never changes, and is deleted after the last reference. So each
 * change takes effect with one atomic write, and a crash at any step leaves at most a file that nothing refers to.
 */
final class SecretFiles {
    private static final String FILE = SectionFormat.UNITS.path();
    private static final String GUESTS = SectionFormat.OPTIONS.path();

    /** The files that can have secrets. */
    static final List<String> FILES = List.of(FILE, GUESTS);

    static final List<String> COPIES =
            FILES.stream().map(ConfigurationReader::lastGoodPath).toList();

    /** The package touches this file before a downgrade, because the older manager cannot report itself yet. */
    private static final String DOWNGRADE = "ha/downgrade";

    private static final long DOWNGRADE_SECONDS = 600;

    /**
     * The time after which a step stops writing or deleting the files of secrets. Each is a change of the cluster file system, and a master
     * that moved a thousand of them in one round would delay recoveries, and could be reset by its watchdog.
     */
    private static final long STEP_MILLIS = 1000;

    private final ClusterFileSystem files;
    private final BiConsumer<String, String> writer;
    private final LrmStatusFiles lrmFiles;
    private final HaClock clock;
    private final Consumer<String> warnings;
    private long lastId;

    SecretFiles(
            ClusterFileSystem files,
            BiConsumer<String, String> writer,
            LrmStatusFiles lrmFiles,
            HaClock clock,
            Consumer<String> warnings) {
        this.files = files;
        this.writer = writer;
        this.lrmFiles = lrmFiles;
        this.clock = clock;
        this.warnings = warnings;
    }

    /**
     * Returns why the secrets must be in the clear. An absent node counts with the manager that last ran on it. Proxmox's manager does not
     * read the file, and a node without a manager reports itself before it runs anything.
     */
    Optional<String> obstacle() {
        Members members = Members.parseOrNone(text(Members.FILE));
        HaException.require(!members.localNode().isEmpty(), "the list of the nodes cannot be read");
        for (String node : members.presence().keySet()) {
            LrmStatus lrm = lrmFiles.stored(node);
            if (lrm.guard() != null && !lrm.knowsVersion5()) {
                return Optional.of("the HA manager that last ran on node '" + node + "' is an older release");
            }
        }
        return files.modificationTime(DOWNGRADE).stream()
                        .anyMatch(time -> Math.abs(clock.epochSeconds() - time) < DOWNGRADE_SECONDS)
                ? Optional.of("a node is being downgraded")
                : Optional.empty();
    }

    static String exposure(String obstacle) {
        return "www-data can read the checks and parameters in /etc/pve/" + FILE + ", because " + obstacle
                + "; they move to /etc/pve/" + ResourceSecrets.DIRECTORY + " when all nodes run this release";
    }

    /** Returns whether {@link #move} would change something. A node that is not the master only helps an older master to its secrets. */
    boolean areMisplaced(boolean isMaster) {
        return areMisplaced(FILE, obstacle().isEmpty(), isMaster) || areMisplaced(GUESTS, true, isMaster);
    }

    private boolean areMisplaced(String file, boolean isPrivate, boolean isMaster) {
        return Stream.of(file, ConfigurationReader.lastGoodPath(file))
                .map(this::text)
                .anyMatch(text -> isPrivate
                        ? isMaster && ResourceSecrets.exposes(text)
                        : !reveal(text).equals(text));
    }

    /** Puts at least one secret where it belongs, and changes the meaning of no file. The caller must hold the lock. */
    void move() {
        Set<String> former = references();
        Optional<String> obstacle = obstacle();
        for (String file : FILES) {
            boolean isPrivate = file.equals(GUESTS) || obstacle.isEmpty();
            relocate(file, isPrivate);
            relocate(ConfigurationReader.lastGoodPath(file), isPrivate);
        }
        deleteDropped(former);
        obstacle.map(SecretFiles::exposure).ifPresent(warnings);
    }

    /** Writes one of the {@link #FILES}, and then lets the caller update the copy. The caller must hold the lock. */
    void write(String file, String text, Runnable updateCopy) {
        Set<String> former = references();
        boolean isPrivate;
        try {
            isPrivate = file.equals(GUESTS) || obstacle().isEmpty();
        } catch (HaException unknown) {
            // One node's damaged status must not keep anybody from stopping a service.
            warnings.accept("unable to find out whether all nodes can read private secrets - " + unknown.getMessage());
            isPrivate = !former.isEmpty();
        }
        writer.accept(file, isPrivate ? conceal(text, text(file)) : text);
        updateCopy.run();
        relocate(ConfigurationReader.lastGoodPath(file), isPrivate);
        deleteDropped(former);
    }

    /** Returns the text with references for the secrets that have one already. This needs no lock, because it writes nothing. */
    String concealKnown(String text) {
        if (!ResourceSecrets.exposes(text)) {
            return text;
        }
        Map<String, String> known = referencesByValue();
        return ResourceSecrets.conceal(text, value -> known.getOrDefault(value, value));
    }

    /** Deletes only what this change has dropped. A section that an operator has cut out of the file may come back. */
    private void deleteDropped(Set<String> former) {
        former.removeAll(references());
        long deadline = clock.monotonicMillis() + STEP_MILLIS;
        former.stream()
                .takeWhile(_ -> clock.monotonicMillis() < deadline)
                .forEach(reference -> files.delete(ResourceSecrets.pathOf(reference)));
    }

    private void relocate(String path, boolean isPrivate) {
        String text = text(path);
        String placed = isPrivate ? conceal(text, text) : reveal(text);
        if (!placed.equals(text)) {
            // An editor takes no lock, and may have saved the file while the secrets were being written.
            HaException.require(text(path).equals(text), "/etc/pve/" + path + " has just been changed");
            writer.accept(path, placed);
        }
    }

    /** Only a secret that the stored text exposes already may be left for the master's next round. */
    private String conceal(String text, String stored) {
        Map<String, String> known = referencesByValue();
        Set<String> exposed = ResourceSecrets.exposedBy(stored);
        references().forEach(reference -> lastId = Math.max(lastId, ResourceSecrets.idOf(reference)));
        long deadline = clock.monotonicMillis() + STEP_MILLIS;
        return ResourceSecrets.conceal(
                text,
                value -> exposed.contains(value) && clock.monotonicMillis() >= deadline
                        ? known.getOrDefault(value, value)
                        : known.computeIfAbsent(value, this::store));
    }

    /** The ids grow with the clock, so that a reference in an old version of the file does not find the secret of another resource. */
    private String store(String value) {
        String reference;
        do {
            lastId = Math.max(lastId + 1, clock.epochSeconds() * 1000);
            reference = ResourceSecrets.reference(lastId);
        } while (files.read(ResourceSecrets.pathOf(reference)).isPresent());
        writer.accept(ResourceSecrets.pathOf(reference), value + "\n");
        return reference;
    }

    private Map<String, String> referencesByValue() {
        Map<String, String> byValue = new HashMap<>();
        references()
                .forEach(reference -> byValue.putIfAbsent(
                        text(ResourceSecrets.pathOf(reference)).strip(), reference));
        return byValue;
    }

    private Set<String> references() {
        return new TreeSet<>(Stream.concat(FILES.stream(), COPIES.stream())
                .flatMap(path -> ResourceSecrets.references(text(path)).stream())
                .toList());
    }

    private String reveal(String text) {
        return ResourceSecrets.reveal(text, this::text);
    }

    private String text(String path) {
        return files.read(path).orElse("");
    }
}
