package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.SpellingSuggestions;

/**
 * The fence devices of one node.
 *
 * @param levels the alternatives in the order in which they are tried: the unnamed device, and then the others as the file lists them
 */
public record FenceTopology(List<Level> levels) {
    public static final FenceTopology NONE = new FenceTopology(List.of());

    /** Devices that together cut the power of a node: one BMC, or an outlet for each power supply. */
    public record Level(List<FenceDevice> devices) {
        public String node() {
            return devices.getFirst().node();
        }

        /** Returns the names that a device gives as partners, but that are not configured. Such a level proves nothing. */
        public List<String> missing() {
            return devices.stream()
                    .flatMap(device -> device.partners().stream())
                    .filter(name ->
                            devices.stream().noneMatch(device -> device.name().equals(name)))
                    .distinct()
                    .toList();
        }
    }

    /** Returns the topology of each node that has a section, sorted by node. */
    public static Map<String, FenceTopology> byNode(SectionFile file) {
        return file.sections().stream()
                .map(section -> withDamagedPartners(FenceDevice.of(section), file))
                .sorted(Comparator.comparing(device -> !device.name().isEmpty()))
                .collect(Collectors.groupingBy(
                        FenceDevice::node,
                        TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), FenceTopology::of)));
    }

    /** A damaged section may be the only one that says that this device is half of a pair. */
    private static FenceDevice withDamagedPartners(FenceDevice device, SectionFile file) {
        // The damage may be in the header, so this also finds one that is mistyped or commented out.
        Pattern header = Pattern.compile("(?m)^[\\h#]*+(\\w{1,16})[:;\\h]++" + Pattern.quote(device.node()) + "[._:-]("
                + PropertyValues.DEVICE_NAME + ")(?![\\w.-])");
        Stream<String> damaged = file.damagedBlocks()
                .filter(block -> !device.name().isEmpty() && block.words().anyMatch(device.name()::equals))
                .flatMap(block -> header.matcher(block.remarks() + block.text()).results())
                .filter(match -> SpellingSuggestions.nearest(
                                match.group(1).toLowerCase(Locale.ROOT),
                                file.format().types())
                        != null)
                .map(match -> match.group(2))
                .filter(name -> file.get(device.node() + '.' + name).isEmpty());
        return new FenceDevice(
                device.id(),
                device.agent(),
                device.parameters(),
                device.delaySeconds(),
                Stream.concat(device.partners().stream(), damaged).distinct().toList());
    }

    /** One mention joins two devices, so that a line that is lost from one section cannot split a pair. */
    private static FenceTopology of(List<FenceDevice> devices) {
        List<Level> levels = new ArrayList<>();
        List<FenceDevice> rest = new ArrayList<>(devices);
        while (!rest.isEmpty()) {
            List<FenceDevice> level = new ArrayList<>(List.of(rest.removeFirst()));
            for (int next = 0; next < level.size(); next++) {
                level.addAll(rest.stream().filter(level.get(next)::isPairedWith).toList());
                rest.removeAll(level);
            }
            levels.add(new Level(List.copyOf(level)));
        }
        return new FenceTopology(List.copyOf(levels));
    }

    public List<FenceDevice> devices() {
        return levels.stream().flatMap(level -> level.devices().stream()).toList();
    }

    /**
     * Returns one of these devices that has the target of the given one, although it is for another node or for another outlet of the same
     * level. Such a copy passes every test, because the other machine or outlet is on as well.
     */
    public Optional<FenceDevice> duplicateOf(FenceDevice device) {
        return levels.stream()
                .filter(level -> !level.node().equals(device.node())
                        || level.devices().stream().anyMatch(each -> each.id().equals(device.id())))
                .flatMap(level -> level.devices().stream())
                .filter(other -> !other.id().equals(device.id()) && other.hasTargetOf(device))
                .findFirst();
    }

    /** Returns the longest delay of any device, if one is set. It decides which of two nodes survives, whichever device is used. */
    public OptionalInt delaySeconds() {
        return devices().stream()
                .flatMapToInt(device -> device.delaySeconds().stream())
                .max();
    }
}
