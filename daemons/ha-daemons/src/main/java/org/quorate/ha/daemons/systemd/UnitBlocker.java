package org.quorate.ha.daemons.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.host.BlockedUnits;
import org.quorate.host.systemd.Confinement;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitFamily;
import org.quorate.host.systemd.UnitGraph;
import org.quorate.posix.file.DurableFile;

/**
 * Examines the managed units, and keeps their records and drop-ins up to date. A drop-in is on disk, and asserts that the unit has its
 * {@linkplain Permits permit}. The parts of a unit assert the same permit, so a refused start starts none of them.
 */
final class UnitBlocker {
    private static final Duration RELOAD_TIME = Duration.ofSeconds(15);

    /** How long one call may write drop-ins. The LRM waits for it, and has a watchdog to update. */
    private static final Duration WRITE_TIME = Duration.ofSeconds(5);

    /** Scripts, accounts, and units that systemd has not loaded can change without a reload. */
    private static final Duration EXAMINATION_INTERVAL = Duration.ofMinutes(1);

    /** The starts or stops of many units share one examination for this long. */
    private static final Duration FRESH_TIME = Duration.ofSeconds(5);

    private final UnitHost host;
    private List<String> units = List.of();
    private Set<String> agentMounts = Set.of();
    private Map<String, String> dropIns = Map.of();

    /** The units whose drop-ins stay as they are: those that have become aliases, and former parts that may still run. */
    private Set<String> kept = Set.of();

    /** Whether systemd has the drop-ins of the last examination. */
    private boolean isApplied;

    private boolean isExamined;
    private long examinedNanos;
    private String examinedGeneration = "";
    private boolean needsReload;
    private boolean hasReloaded;

    UnitBlocker(UnitHost host) {
        this.host = host;
    }

    /**
     * Blocks these units and their parts, and unblocks all others. Whatever runs keeps running.
     *
     * @param units in their start order; a part that several need belongs to the first
     * @param agentMounts the directories on which other resources mount file systems, which are blocked but never stopped
     */
    synchronized void blockExactly(List<String> units, Set<String> agentMounts) throws IOException {
        isExamined &= units.equals(this.units) && agentMounts.equals(this.agentMounts);
        this.units = units;
        this.agentMounts = agentMounts;
        examineIfStale();
        applyDropIns();
    }

    /** Ensures that a unit which is about to start has the drop-ins and the record of its present definition. */
    synchronized void prepareStart(String unit) throws IOException {
        if (units.contains(unit)) {
            isExamined &= host.since(examinedNanos).compareTo(FRESH_TIME) < 0;
            examineIfStale();
            // A failover starts many units, and each would compare all drop-ins.
            if (!isApplied) {
                applyDropIns();
            }
        }
    }

    /** Ensures that the record of a unit which is about to stop has the work that it has handed over since it was examined. */
    synchronized void prepareStop(String unit) throws IOException {
        if (units.contains(unit)
                && host.records().of(unit).confinement().level() == Confinement.Level.UNKNOWN
                && host.since(examinedNanos).compareTo(FRESH_TIME) >= 0) {
            examine();
        }
    }

    /** Notes the first start of a unit in this boot, and returns false if the unit is not a resource of its own. */
    synchronized boolean noteStart(String unit, long micros) throws IOException {
        Optional<UnitRecord> record = host.records().find(unit);
        if (record.isPresent() && record.get().firstStartMicros() == 0) {
            host.records().write(record.get().startedAt(micros));
        }
        return record.isPresent();
    }

    private void examineIfStale() throws IOException {
        String generation = generation();
        if (!isExamined
                || !generation.equals(examinedGeneration)
                || host.since(examinedNanos).compareTo(EXAMINATION_INTERVAL) > 0) {
            examine();
            isExamined = true;
            examinedGeneration = generation;
        }
    }

    private void applyDropIns() throws IOException {
        isApplied = false;
        long began = host.nanoTime().getAsLong();
        for (Map.Entry<String, String> dropIn : dropIns.entrySet()) {
            if (host.since(began).compareTo(WRITE_TIME) > 0) {
                throw new IOException("the disk is slow, so the next round writes the remaining drop-ins");
            }
            block(dropIn.getKey(), dropIn.getValue().getBytes(UTF_8));
        }
        Set<String> blocked = BlockedUnits.list(host.unitDirectory());
        for (String unit : blocked) {
            if (!dropIns.containsKey(unit) && !kept.contains(unit)) {
                unblock(unit);
            }
        }
        // An earlier process may have died between a change of the drop-ins and the reload.
        if (needsReload || (!hasReloaded && !blocked.isEmpty())) {
            host.systemctl().run(RELOAD_TIME, List.of("daemon-reload"));
            needsReload = false;
            hasReloaded = true;
        }
        isApplied = true;
    }

    /** systemd creates this directory again at each reload. */
    private String generation() throws IOException {
        try {
            return Files.getLastModifiedTime(host.root().resolve("run/systemd/generator"))
                    .toString();
        } catch (NoSuchFileException nothingIsGenerated) {
            return "";
        }
    }

    private void examine() throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        Set<String> names = new HashSet<>(units);
        for (Map.Entry<String, UnitFamily> entry :
                new UnitGraph(host.systemctl()).families(units).entrySet()) {
            String unit = entry.getKey();
            UnitFamily family = entry.getValue();
            if (family.unit().id().equals(unit)) {
                Map<UnitDefinition, Confinement> confinements = Confinement.ofMembers(family, host.root());
                UnitRecord record = record(
                        family,
                        Confinement.weakest(confinements.values()),
                        part -> !texts.containsKey(part) && !units.contains(part));
                names.addAll(record.parts());
                DropIns composer = new DropIns(host, family, confinements);
                for (UnitDefinition member : family.members()) {
                    texts.putIfAbsent(member.id(), composer.textOf(member));
                }
            } else {
                names.addAll(host.records().of(unit).parts());
            }
        }
        dropIns = texts;
        kept = names;
        isApplied = false;
        examinedNanos = host.nanoTime().getAsLong();
    }

    private UnitRecord record(UnitFamily family, Confinement confinement, Predicate<String> isFree) throws IOException {
        String unit = family.unit().id();
        List<UnitDefinition> parts = family.parts().stream()
                .filter(part -> isFree.test(part.id()) && !agentMounts.contains(part.mountPoint()))
                .toList();
        Optional<UnitRecord> former = host.records().find(unit);
        UnitRecord record = new UnitRecord(
                unit,
                parts.stream().map(UnitDefinition::id).toList(),
                parts.stream()
                        .filter(part -> family.isUmbrella() && part.isDaemon())
                        .map(UnitDefinition::id)
                        .toList(),
                confinement,
                former.map(UnitRecord::firstStartMicros).orElse(0L));
        if (!former.equals(Optional.of(record))) {
            if (former.isPresent() && host.status(unit).mayRun(host.root())) {
                record = record.including(former.get(), isFree);
            }
            host.records().write(record);
        }
        return record;
    }

    private void block(String unit, byte[] text) throws IOException {
        Path file = BlockedUnits.dropIn(host.unitDirectory(), unit);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), text)) {
            needsReload = true;
            Files.createDirectories(file.resolveSibling(""));
            DurableFile.replace(file, text, "rw-r--r--");
            DurableFile.syncDirectory(host.unitDirectory());
        }
    }

    private void unblock(String unit) throws IOException {
        needsReload = true;
        host.permits().revoke(unit);
        host.permits().setToken(unit, 0);
        host.records().delete(unit);
        Path file = BlockedUnits.dropIn(host.unitDirectory(), unit);
        Files.deleteIfExists(file);
        Path directory = file.resolveSibling("");
        try (Stream<Path> others = Files.list(directory)) {
            if (others.findAny().isEmpty()) {
                Files.delete(directory);
            }
        }
    }
}
