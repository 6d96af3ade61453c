package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.SectionBlock.Condition;

/**
 * What a configuration file means, together with its text. A copy with changes keeps the digest of the file that was read.
 *
 * <p>A damaged section has its last good meaning, once {@link #withLastGood} has supplied that. Without one it is left out, except
 * that a resource is <i>held</i>: its readable lines are listed, so that nobody takes it for removed, and {@link Resources} makes sure
 * that nothing acts on them.
 *
 * @param sections in the order of the file
 * @param digest the SHA-1 of the file's bytes
 * @param finalRemarks the comment lines below the last block
 * @param damage by the key of the section
 */
public record SectionFile(
        SectionFormat format,
        List<Section> sections,
        String digest,
        List<SectionBlock> blocks,
        String finalRemarks,
        SortedMap<String, Damage> damage) {
    /** The line that keeps a section from being read, and whether the section has a last good meaning. */
    public record Damage(int line, boolean hasLastGood) {}

    public SectionFile {
        sections = List.copyOf(sections);
        blocks = List.copyOf(blocks);
        damage = Collections.unmodifiableSortedMap(new TreeMap<>(damage));
    }

    static SectionFile of(SectionFormat format, List<SectionBlock> blocks, String finalRemarks, String digest) {
        Map<String, Section> sections = new LinkedHashMap<>();
        SortedMap<String, Damage> damage = new TreeMap<>();
        for (SectionBlock block : blocks) {
            for (Section section : block.sections()) {
                if (!block.isIntact()) {
                    damage.put(format.key(section), new Damage(block.line(), false));
                }
                if (block.isIntact()
                        || (format.hasResources()
                                && format.refuseHeader(section).isEmpty())) {
                    sections.put(format.key(section), section);
                }
            }
        }
        return new SectionFile(format, List.copyOf(sections.values()), digest, blocks, finalRemarks, damage);
    }

    /** Returns a copy with the digest of another text. */
    public SectionFile withDigestOf(String text) {
        return new SectionFile(format, sections, SectionReader.digest(text), blocks, finalRemarks, damage);
    }

    /** Returns the section of this service id, or of this name of a rule or group. */
    public Optional<Section> get(String key) {
        return sections.stream()
                .filter(section -> format.key(section).equals(key))
                .findFirst();
    }

    /** Returns a new map of the sections, for many lookups. */
    public Map<String, Section> byKey() {
        return byKey(sections);
    }

    private Map<String, Section> byKey(List<Section> list) {
        Map<String, Section> byKey = new LinkedHashMap<>();
        list.forEach(section -> byKey.put(format.key(section), section));
        return byKey;
    }

    Stream<SectionBlock> damagedBlocks() {
        return blocks.stream().filter(block -> !block.isIntact());
    }

    /** Returns the keys of the sections that apply although one of their properties is not known. */
    Set<String> withUnknownKeys() {
        return blocks.stream()
                .filter(block -> block.isIntact() && !block.extras().stream().allMatch(SectionReader::isRemark))
                .map(block -> format.key(block.sections().getFirst()))
                .collect(Collectors.toSet());
    }

    public boolean isIntact() {
        return damagedBlocks().findAny().isEmpty();
    }

    public boolean isDamaged(String key) {
        return damage.containsKey(key);
    }

    /** Returns whether the section is damaged and has no last good meaning. */
    public boolean isHeld(String key) {
        Damage found = damage.get(key);
        return found != null && !found.hasLastGood();
    }

    /** Returns the words of all lines of damaged sections, which is all that can be known about whom they concern. */
    public Set<String> wordsOfDamage() {
        return damagedBlocks().flatMap(SectionBlock::words).collect(Collectors.toSet());
    }

    /**
     * Returns a copy in which the damaged sections have the meaning that they have in {@code lastGood}. So have the missing ones, if
     * the damage may be their remains. A resource loses its protection when it is removed, so for resources any damage is enough.
     */
    public SectionFile withLastGood(SectionFile lastGood) {
        Optional<SectionBlock> hiding = damagedBlocks()
                .filter(block -> format.hasResources() || block.mayHideSections())
                .findFirst();
        Map<String, Section> merged = byKey(sections);
        // A held resource pins its start group, so one that was never managed would cost others their failover.
        merged.replaceAll((key, section) -> isDamaged(key) ? section.without(ResourceOption.AFTER.key()) : section);
        SortedMap<String, Damage> found = new TreeMap<>(damage);
        byKey(lastGood.sections).forEach((key, section) -> {
            Damage own = damage.get(key);
            if (own != null || (hiding.isPresent() && !merged.containsKey(key))) {
                merged.put(key, section);
                found.put(
                        key,
                        new Damage(
                                own != null ? own.line() : hiding.orElseThrow().line(), !lastGood.isHeld(key)));
            }
        });
        return new SectionFile(format, List.copyOf(merged.values()), digest, blocks, finalRemarks, found);
    }

    /** Returns a file of held resources, to stand in for a last good one. */
    public static SectionFile holding(SectionFormat format, List<Section> resources) {
        return of(format, List.of(new SectionBlock(1, "", "", List.of(), resources, Condition.DAMAGED)), "", "");
    }

    /** Returns a sentence for each damaged section, which says what the manager does about it. */
    public List<String> consequences() {
        return damage.keySet().stream()
                .flatMap(key -> consequence(key).stream())
                .toList();
    }

    /** Returns what the manager does about this section, if it is damaged. */
    public Optional<String> consequence(String key) {
        boolean isResource = format.hasResources()
                && format.refuseHeader(Section.of(ServiceIds.type(key), ServiceIds.name(key)))
                        .isEmpty();
        String otherwise =
                isResource ? "has no last good configuration, and is held in its present state" : "has no effect";
        return Optional.ofNullable(damage.get(key))
                .map(found -> "'" + key + "' " + (found.hasLastGood() ? "keeps its last good configuration" : otherwise)
                        + " until " + format.location(found.line()) + " is corrected");
    }

    /** Throws {@link HaException} with the first line that cannot be read, if there is one. */
    public void requireIntact() {
        damagedBlocks().findFirst().ifPresent(block -> {
            throw new HaException(format.location(block.line()) + " cannot be read; correct it in an editor first");
        });
    }

    /** Throws {@link HaException} with the line that keeps this section from being read, if there is one. */
    public void requireIntact(String key) {
        Damage found = damage.get(key);
        if (found != null) {
            throw new HaException("'" + key + "' cannot be changed, because " + format.location(found.line())
                    + " cannot be read; correct it in an editor first");
        }
    }

    /**
     * Returns a copy with these sections.
     *
     * @throws HaException if that would change a damaged section
     */
    public SectionFile withSections(List<Section> changed) {
        Map<String, Section> before = byKey(sections);
        Map<String, Section> after = byKey(changed);
        damage.keySet().stream()
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .forEach(this::requireIntact);
        return new SectionFile(format, changed, digest, blocks, finalRemarks, damage);
    }

    /**
     * Returns a copy in which the section replaces the one with its key. A new rule comes second, and any other new section last.
     *
     * @throws HaException if the section with that key is damaged
     */
    public SectionFile with(Section section) {
        requireIntact(format.key(section));
        List<Section> changed = new ArrayList<>(sections);
        Optional<Section> former = get(format.key(section));
        if (former.isPresent()) {
            changed.set(changed.indexOf(former.get()), section);
        } else {
            changed.add(format == SectionFormat.RULES ? Math.min(1, changed.size()) : changed.size(), section);
        }
        return withSections(changed);
    }

    /**
     * Returns a copy without the section.
     *
     * @throws HaException if the section is damaged, because its lines may be those of others too
     */
    public SectionFile without(String key) {
        requireIntact(key);
        return withSections(sections.stream()
                .filter(section -> !format.key(section).equals(key))
                .toList());
    }

    /** Returns the content of the file (spec 75 §2.2), with its comments and with all that was not understood. */
    public String text() {
        return new SectionWriter(format).write(this);
    }

    /** Returns the content of a file that has the same meaning, and nothing else. */
    public String meaning() {
        return new SectionWriter(format).writeMeaning(this);
    }
}
