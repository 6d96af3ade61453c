package org.quorate.management.ha;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Keeps the HA configuration in line with a node that is renamed, removed or replaced. Each change can be repeated. */
public final class HaNodeReferences {
    private static final List<SectionFormat> FORMATS =
            List.of(SectionFormat.RULES, SectionFormat.GROUPS, SectionFormat.FENCE_DEVICES, SectionFormat.UNITS);

    private final ManagedHost managedHost;
    private final OperatorConsole operator;

    public HaNodeReferences(ManagedHost managedHost, OperatorConsole operator) {
        this.managedHost = managedHost;
        this.operator = operator;
    }

    private SectionFile read(SectionFormat format) throws IOException {
        try {
            // The master and ha-manager report the faults of these files.
            return new ConfigurationReader(this::text, _ -> {}).read(format);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private String text(String path) {
        try {
            return managedHost.files().text(EtcPve.ROOT.resolve(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void requireNotNamedByDamage(SectionFile file, String node) throws OperationException {
        if (file.wordsOfDamage().contains(node) || naming(file, node).stream().anyMatch(file::isDamaged)) {
            throw new OperationException(EtcPve.ROOT.resolve(file.format().path())
                    + " names the node in a damaged section, which 'ha-manager status' shows; correct the file first");
        }
    }

    private static String nodesKey(SectionFormat format) {
        return format == SectionFormat.UNITS ? ResourceOption.DISABLED_ON.key() : "nodes";
    }

    private static List<String> naming(SectionFile file, String node) {
        return file.sections().stream()
                .filter(section -> file.format() == SectionFormat.FENCE_DEVICES
                        ? isDeviceOf(node, section)
                        : PropertyValues.priorities(
                                        section.get(nodesKey(file.format())).orElse(""))
                                .containsKey(node))
                .map(file.format()::key)
                .toList();
    }

    /** Throws if {@link #rename} would lose a part of a file, or if the node would inherit the settings of a former one. */
    public void requireRenamable(String old, String name) throws IOException {
        for (SectionFormat format : FORMATS) {
            SectionFile file = read(format);
            Path path = EtcPve.ROOT.resolve(format.path());
            if (!naming(file, name).isEmpty()) {
                throw new OperationException(path + " already refers to a node '" + name + "'; remove it there first");
            }
            requireNotNamedByDamage(file, old);
            requireNotNamedByDamage(file, name);
        }
    }

    public void rename(String old, String name) throws IOException {
        for (SectionFormat format : FORMATS) {
            if (!naming(read(format), old).isEmpty()) {
                change(
                        format,
                        file -> file.withSections(file.sections().stream()
                                .map(section -> renamed(format, section, old, name))
                                .toList()));
                operator.print("renamed the node in " + EtcPve.ROOT.resolve(format.path()));
            }
        }
    }

    private static Section renamed(SectionFormat format, Section section, String old, String name) {
        if (format == SectionFormat.FENCE_DEVICES) {
            return isDeviceOf(old, section)
                    ? new Section(section.type(), name + section.id().substring(old.length()), section.properties())
                    : section;
        }
        return section.get(nodesKey(format))
                .filter(nodes -> PropertyValues.priorities(nodes).containsKey(old))
                .map(nodes -> PropertyValues.list(nodes).stream()
                        .map(item -> (item + ':').startsWith(old + ':') ? name + item.substring(old.length()) : item)
                        .collect(Collectors.joining(",")))
                .map(nodes -> section.with(nodesKey(format), nodes))
                .orElse(section);
    }

    public boolean hasFenceDevice(String node) throws IOException {
        return !naming(read(SectionFormat.FENCE_DEVICES), node).isEmpty();
    }

    private static boolean isDeviceOf(String node, Section device) {
        return FenceDevice.nodeOf(device.id()).equals(node);
    }

    /** Throws if {@link #remove} would have to leave a fence device of the node behind, or its name in {@code disabled-on}. */
    public void requireRemovable(String node) throws IOException {
        requireNotNamedByDamage(read(SectionFormat.FENCE_DEVICES), node);
        requireNotNamedByDamage(read(SectionFormat.UNITS), node);
    }

    /** Removes what would be wrong for a later machine of that name: the node's fence devices, and its name in {@code disabled-on}. */
    public void remove(String node) throws IOException {
        if (hasFenceDevice(node)) {
            change(
                    SectionFormat.FENCE_DEVICES,
                    file -> file.withSections(file.sections().stream()
                            .filter(device -> !isDeviceOf(node, device))
                            .toList()));
            operator.advise("removed the fence device of node '" + node + "'");
        }
        if (!naming(read(SectionFormat.UNITS), node).isEmpty()) {
            change(
                    SectionFormat.UNITS,
                    file -> file.withSections(file.sections().stream()
                            .map(unit -> withoutNode(unit, node))
                            .toList()));
        }
        // Only the operator knows where a service may run instead.
        for (SectionFormat format : List.of(SectionFormat.RULES, SectionFormat.GROUPS)) {
            List<String> ids = naming(read(format), node);
            if (!ids.isEmpty()) {
                operator.advise("note: " + EtcPve.ROOT.resolve(format.path()) + " still names the node in "
                        + String.join(", ", ids));
            }
        }
    }

    private static Section withoutNode(Section unit, String node) {
        String key = ResourceOption.DISABLED_ON.key();
        List<String> nodes = PropertyValues.list(unit.value(ResourceOption.DISABLED_ON));
        if (!nodes.contains(node)) {
            return unit;
        }
        String others = nodes.stream().filter(each -> !each.equals(node)).collect(Collectors.joining(","));
        return others.isEmpty() ? unit.without(key) : unit.with(key, others);
    }

    /** Returns the files of the node's guests that the HA manager recovers to other nodes. */
    public List<Path> managedGuests(String node) throws IOException {
        return read(SectionFormat.RESOURCES).sections().stream()
                .map(section -> Resource.of(section, null))
                .filter(Resource::isManaged)
                .map(resource -> EtcPve.ROOT.resolve(PveStore.guestPath(resource.sid(), node)))
                .toList();
    }

    private void change(SectionFormat format, UnaryOperator<SectionFile> edit) throws OperationException {
        HaFiles.use(
                HaHost.of(managedHost),
                operator,
                files -> files.change(
                        "cannot update " + EtcPve.ROOT.resolve(format.path()) + ": ",
                        () -> files.store.write(edit.apply(files.store.read(format)))));
    }
}
