package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LeaseReport;
import org.quorate.ha.store.PveStore;
import org.quorate.host.ManageableUnit;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;

/** Reads and changes the resources. The checks are in Proxmox's order, and have its messages (spec 75 §13). */
record ResourceOperations(HaFiles files, HaHost host) {
    /** The type of the section of quorate.cfg that has what Proxmox would delete from a guest's own section. */
    private static final String GUEST = "guest";

    private static final String ADD_FAILED = "create resource failed: ";
    private static final String SET_FAILED = "update resources config failed: ";

    /** Returns the resources of a type, or all if the type is empty. */
    List<ObjectNode> list(String type) {
        return Stream.of(SectionFormat.RESOURCES, SectionFormat.UNITS)
                .map(files.store::read)
                .flatMap(file -> {
                    SectionFile groups = files.store.readGroups().file();
                    Map<String, Section> options = guestOptions();
                    return file.sections().stream()
                            .filter(section -> type.isEmpty() || section.type().equals(type))
                            .map(section -> json(file, section, groups, options));
                })
                .toList();
    }

    ObjectNode read(String sid) {
        SectionFile file = files.store.read(SectionFormat.ofService(sid));
        return json(file, find(file, sid), files.store.readGroups().file(), guestOptions());
    }

    private Map<String, Section> guestOptions() {
        return files.store.read(SectionFormat.OPTIONS).byKey();
    }

    private static Section find(SectionFile file, String sid) {
        return file.get(sid).orElseThrow(() -> new HaException("no such resource '" + sid + "'"));
    }

    private ObjectNode json(SectionFile file, Section section, SectionFile groups, Map<String, Section> guestOptions) {
        Section shown = groups.sections().isEmpty() ? section.without("group") : section;
        ObjectNode json = Sections.json(file, shown, "sid");
        if (file.format() == SectionFormat.RESOURCES) {
            Sections.putProperties(
                    json, file, guestOptions.getOrDefault(section.id(), Section.of(GUEST, section.id())));
        }
        for (String key : ResourceSecrets.KEYS) {
            if (!files.isRoot && ResourceSecrets.isSecret(key, json.path(key).asText())) {
                json.put(key, ResourceSecrets.MASK);
            }
        }
        shown.get("group")
                .filter(group -> groups.get(group).isEmpty())
                .ifPresent(group -> json.putObject("errors").put("group", "group '" + group + "' does not exist"));
        return json;
    }

    void add(ValidatedParameters parameters, OperatorConsole console) {
        String sid = files.sid(parameters);
        if (!files.members.isQuorate()) {
            throw new HaException("cluster not ready - no quorum?");
        }
        checkTypeAndGroup(sid, parameters);
        ServiceChecks checks = new ServiceChecks(files, host);
        if (ServiceIds.isUnit(sid) && ServiceIds.name(sid).contains(".")) {
            checkUnit(ServiceIds.name(sid));
        } else if (ServiceIds.isHostService(sid) && !ServiceIds.isUnit(sid)) {
            checks.checkNew(sid, parameters, console);
        } else {
            checkGuest(sid);
        }
        checks.checkProperties(sid, parameters);
        if (!files.isRoot) {
            requireAddableWithoutRoot(sid, parameters.text("interface").strip());
        }
        if (files.store.readResources().bySid().isEmpty()
                && !files.store.readFenceTopologies().containsKey(files.members.localNode())) {
            host.watchdogProblem().get().ifPresent(problem -> {
                throw new HaException(
                        "cannot add the first HA resource, because this node has no usable watchdog: " + problem);
            });
        }
        requireTakeoverOfVirtualMachines();
        UnitChecks.Verdict verdict = examine(sid, parameters, true);
        files.change(ADD_FAILED, () -> {
            SectionFile file = files.store.read(SectionFormat.ofService(sid));
            HaException.require(file.get(sid).isEmpty(), alreadyDefined(sid));
            files.store
                    .readResources()
                    .requireRoomFor(sid, files.members.presence().keySet());
            write(file, Section.of(ServiceIds.type(sid), ServiceIds.name(sid)), parameters, verdict);
        });
        verdict.notes().forEach(console::warn);
        Optional.ofNullable(files.store.readResources().bySid().get(sid))
                .ifPresent(added -> new ResetNotice(files, host).of(added).forEach(console::warn));
    }

    /** A node that has not reported yet counts as being like this one. */
    private void requireTakeoverOfVirtualMachines() {
        if (files.members.presence().size() < 2 || files.store.readOptions().leasesInVirtualMachines()) {
            return;
        }
        boolean isOwnVirtual = host.guard().isInVirtualMachine();
        Set<String> unfenced = new TreeSet<>(files.members.presence().keySet());
        unfenced.removeAll(files.store.readFenceTopologies().keySet());
        unfenced.removeIf(
                node -> !Optional.ofNullable(files.store.readLrmStatus(node).guard())
                        .map(GuardReport::lease)
                        .map(LeaseReport::isVirtual)
                        .orElse(isOwnVirtual));
        HaException.require(
                unfenced.isEmpty(),
                "cannot add an HA resource, because no service would be recovered from these virtual machines, which may only be paused when they fall silent: "
                        + String.join(", ", unfenced)
                        + ". Give each a fence device with 'quorate ha-manager fence-device set NODE'. If they are never paused, hibernated or restored from a snapshot, run 'quorate ha-manager options --lease-in-vms 1' instead.");
    }

    /** This applies in every state, because a later request can start a resource that was added as ignored. */
    private void requireAddableWithoutRoot(String sid, String device) {
        // An address that HA runs already is not reported as that of another machine.
        HaException.require(
                files.store.read(SectionFormat.ofService(sid)).get(sid).isEmpty(), ADD_FAILED + alreadyDefined(sid));
        if (ServiceIds.isUnit(sid)) {
            new UnitChecks(files, host).requireSetUpByRoot(sid);
        } else if (ServiceIds.isAddress(sid)) {
            new ServiceChecks(files, host).requireUnused(IpAddress.of(ServiceIds.name(sid)), device);
        }
    }

    private static String alreadyDefined(String sid) {
        return "resource ID '" + sid + "' already defined";
    }

    /** Examines a unit that comes under HA or gets another containment. That takes too long to hold the lock meanwhile. */
    private UnitChecks.Verdict examine(String sid, ValidatedParameters parameters, boolean isAdded) {
        Optional<Section> former =
                files.store.read(SectionFormat.ofService(sid)).get(sid);
        if (!ServiceIds.isUnit(sid) || former.isPresent() == isAdded) {
            return UnitChecks.Verdict.NONE;
        }
        Section section = former.orElse(Section.of(ServiceIds.type(sid), ServiceIds.name(sid)));
        Resource before = Resource.of(section, null);
        Resource after = Resource.of(Sections.updated(section, parameters), null);
        boolean isNew = isAdded || !before.isManaged();
        return isNew || before.options().onIsolation() != after.options().onIsolation()
                ? new UnitChecks(files, host).examine(after, isNew)
                : UnitChecks.Verdict.NONE;
    }

    private void write(SectionFile file, Section former, ValidatedParameters parameters, UnitChecks.Verdict verdict) {
        if (file.format() == SectionFormat.RESOURCES) {
            writeGuest(file, former, parameters);
            return;
        }
        String sid = file.format().key(former);
        Section section = verdict.applyTo(Sections.updated(former, parameters));
        new ServiceChecks(files, host).requireStoppedToRedefine(sid, former, section);
        SectionFile changed = file.with(section);
        Resources after = Resources.of(
                files.store.read(SectionFormat.RESOURCES),
                changed,
                files.store.read(SectionFormat.OPTIONS),
                files.members.guestHomes());
        new StartOrderChecks(files, files.store.readResources(), after).check(sid);
        files.store.write(changed);
    }

    private void writeGuest(SectionFile file, Section former, ValidatedParameters parameters) {
        List<String> deleted = PropertyValues.list(parameters.text("delete"));
        Predicate<String> isOption = SectionFormat.keys(GUEST)::contains;
        SectionFile changed = file.with(Sections.updated(
                former, parameters, deleted.stream().filter(isOption.negate()).toList()));
        SectionFile options = files.store.read(SectionFormat.OPTIONS);
        // Proxmox's ha-manager leaves the options behind when it removes a guest. A new resource must not inherit them.
        boolean isNew = file.get(file.format().key(former)).isEmpty();
        Section own = Sections.updated(
                options.get(former.id()).filter(_ -> !isNew).orElse(Section.of(GUEST, former.id())),
                parameters,
                deleted.stream().filter(isOption).toList());
        PveStore.requireWritable(changed);
        // The options go first, so that a new guest never runs without them.
        // Unchanged ones are left alone, so that damage in them does not keep anybody from stopping the guest.
        if (!own.equals(options.get(own.id()).orElse(Section.of(GUEST, own.id())))) {
            files.store.write(own.properties().isEmpty() ? options.without(own.id()) : options.with(own));
        }
        files.store.write(changed);
    }

    private void checkTypeAndGroup(String sid, ValidatedParameters parameters) {
        if (parameters.has("type") && !parameters.text("type").equals(ServiceIds.type(sid))) {
            throw new HaException("types does not match");
        }
        if (parameters.has("group") && !files.hasGroups()) {
            throw new HaException("invalid parameter 'group': ha groups have been migrated to rules");
        }
        if (parameters.has("group") && ServiceIds.isHostService(sid)) {
            throw new HaException("invalid parameter 'group': "
                    + (ServiceIds.isUnit(sid) ? "a systemd unit" : "an " + ServiceIds.type(sid) + " resource")
                    + " cannot be in a group; use a node-affinity rule");
        }
    }

    private static void checkUnit(String name) {
        ManageableUnit.problemOfAdding(name)
                .or(() -> SectionFormat.refuseId(ServiceIds.UNIT_TYPE, name))
                .ifPresent(problem -> {
                    throw new HaException(problem);
                });
    }

    private void checkGuest(String sid) {
        String type = ServiceIds.type(sid);
        String vmid = ServiceIds.name(sid);
        if (!SectionFormat.RESOURCES.types().contains(type)) {
            throw new HaException("unknown section type '" + type + "'");
        }
        SectionFormat.refuseId(type, vmid).ifPresent(problem -> {
            throw new HaException(problem);
        });
        String guest = files.members
                .guest(vmid)
                .orElseThrow(() -> new HaException("resource '" + sid + "' does not exist in cluster"));
        if (!guest.equals(sid)) {
            throw new HaException("resource '" + sid + "' - guest with ID " + vmid + " is not a "
                    + (type.equals("vm") ? "VM" : "container"));
        }
    }

    void set(ValidatedParameters parameters, OperatorConsole console) {
        String sid = files.sid(parameters);
        checkTypeAndGroup(sid, parameters);
        if (parameters.has("group")
                && files.store.readGroups().file().get(parameters.text("group")).isEmpty()) {
            throw new HaException("HA group '" + parameters.text("group") + "' does not exist");
        }
        new ServiceChecks(files, host).checkProperties(sid, parameters);
        if (!parameters.text("state").equals(RequestedState.DISABLED.word())) {
            files.requireNotInError(sid);
        }
        if (parameters.text("state").equals(RequestedState.IGNORED.word())) {
            files.requireReleasable(sid::equals);
        }
        if (!files.isRoot && ServiceIds.isAddress(sid)) {
            requireUnusedOnNewInterface(sid, parameters);
        }
        UnitChecks.Verdict verdict = examine(sid, parameters, false);
        files.change(SET_FAILED, () -> {
            SectionFile file = files.store.read(SectionFormat.ofService(sid));
            Sections.requireUnchanged(file, parameters);
            write(file, find(file, sid), parameters, verdict);
        });
        verdict.notes().forEach(console::warn);
    }

    /** An address that is free in one network may belong to a machine in another. */
    private void requireUnusedOnNewInterface(String sid, ValidatedParameters parameters) {
        Section former = find(files.store.read(SectionFormat.UNITS), sid);
        String device = Sections.updated(former, parameters).value(ResourceOption.INTERFACE);
        if (!device.equals(former.value(ResourceOption.INTERFACE))) {
            new ServiceChecks(files, host).requireUnused(IpAddress.of(ServiceIds.name(sid)), device);
        }
    }

    void remove(ValidatedParameters parameters) {
        String sid = files.sid(parameters);
        SectionFormat format = SectionFormat.ofService(sid);
        if (files.store.read(format).get(sid).isEmpty()) {
            throw new HaException("cannot delete service '" + sid + "', not HA managed!");
        }
        files.requireReleasable(sid::equals);
        files.change("delete resource failed: ", () -> {
            StartOrderChecks.requireNoDependents(files.store.readResources(), sid);
            Optional<SectionFile> rules =
                    !parameters.has("purge") || parameters.isOn("purge") ? rulesWithout(sid) : Optional.empty();
            rules.ifPresent(PveStore::requireWritable);
            SectionFile options = files.store.read(SectionFormat.OPTIONS);
            Optional<SectionFile> remainingOptions = options.get(ServiceIds.name(sid))
                    .filter(_ -> format == SectionFormat.RESOURCES)
                    .map(own -> options.without(own.id()));
            // The resource goes first, because the master could move a service that has already lost its rules.
            files.store.write(files.store.read(format).without(sid));
            rules.ifPresent(files.store::write);
            remainingOptions.ifPresent(files.store::write);
        });
    }

    /** Returns the rules without the resource, or nothing if none of them names it. */
    private Optional<SectionFile> rulesWithout(String sid) {
        SectionFile rules = files.store.readRules();
        List<Section> purged = rules.sections().stream()
                .flatMap(rule -> without(rule, sid).stream())
                .toList();
        return purged.equals(rules.sections()) ? Optional.empty() : Optional.of(rules.withSections(purged));
    }

    /** Returns the rule without the resource, or nothing if it has no other. */
    private static Optional<Section> without(Section rule, String sid) {
        SortedSet<String> resources = new TreeSet<>(Rule.of(rule).resources());
        if (!resources.remove(sid)) {
            return Optional.of(rule);
        }
        return resources.isEmpty()
                ? Optional.empty()
                : Optional.of(rule.with("resources", String.join(",", resources)));
    }
}
