package org.quorate.ha.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaClock;

/**
 * Keeps the {@link ResourceSecrets} of the resources' files, and of their last good copies, in files that only root can read.
 *
 * <p>The file of a secret is written before the first reference to it, never changes, and is deleted after the last reference. So each
 * change takes effect with one atomic write, and a crash at any step leaves at most a file that nothing refers to.
 */
final class SecretFiles {

    /** The files that can have secrets. */
    static final List<String> FILES = List.of(SectionFormat.UNITS.path(), SectionFormat.OPTIONS.path());

    static final List<String> COPIES =
            FILES.stream().map(ConfigurationReader::lastGoodPath).toList();

    /**
     * The time after which a step stops writing or deleting the files of secrets. Each is a change of the cluster file system, and a master
     * that moved a thousand of them in one round would delay recoveries, and could be reset by its watchdog.
     */
    private static final long STEP_MILLIS = 1000;

    private final ClusterFileSystem files;
    private final BiConsumer<String, String> writer;
    private final HaClock clock;
    private long lastId;

    SecretFiles(ClusterFileSystem files, BiConsumer<String, String> writer, HaClock clock) {
        this.files = files;
        this.writer = writer;
        this.clock = clock;
    }

    /** Returns whether a file has a secret in the clear, as it does after an edit by hand. */
    boolean areExposed() {
        return Stream.concat(FILES.stream(), COPIES.stream()).map(this::text).anyMatch(ResourceSecrets::exposes);
    }

    /** Makes at least one exposed secret private, and changes the meaning of no file. The caller must hold the lock. */
    void move() {
        Set<String> former = references();
        for (String file : FILES) {
            relocate(file);
            relocate(ConfigurationReader.lastGoodPath(file));
        }
        deleteDropped(former);
    }

    /** Writes one of the {@link #FILES}, and then lets the caller update the copy. The caller must hold the lock. */
    void write(String file, String text, Runnable updateCopy) {
        Set<String> former = references();
        writer.accept(file, conceal(text, text(file)));
        updateCopy.run();
        relocate(ConfigurationReader.lastGoodPath(file));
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

    private void relocate(String path) {
        String text = text(path);
        String placed = conceal(text, text);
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

    private String text(String path) {
        return files.read(path).orElse("");
    }
}
