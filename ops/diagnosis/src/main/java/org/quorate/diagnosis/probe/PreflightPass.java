package org.quorate.diagnosis.probe;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.requirement.ServiceRequirements;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.placement.RrdFigures;
import org.quorate.ha.plan.FixedClusterView;
import org.quorate.ha.plan.Forecast;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.host.Subprocess;
import org.quorate.posix.process.UnixAccounts;

/** Forecasts the placements from one reading of the HA files, and inspects the services on this machine. */
final class PreflightPass {
    private static final Duration PROGRAM_TIME = Duration.ofSeconds(5);
    private static final int PARALLEL_GROUPS = 4;

    private final NodePaths nodePaths;
    private final HaClusterState state;
    private final Map<String, String> files;
    private final SortedMap<String, Boolean> members;
    private final Map<String, String> guestHomes = new HashMap<>();

    PreflightPass(NodePaths nodePaths, HaFilesProbe.Reading reading) {
        this.nodePaths = nodePaths;
        state = reading.state();
        files = new HashMap<>(reading.files());
        members = new TreeMap<>(reading.tree().online());
    }

    PreflightFacts run() throws IOException {
        // A stopped guest is recovered too, and is later started on the replica that it has got.
        List<HaClusterState.Service> services = state.services().stream()
                .filter(service -> service.isWanted()
                        || (service.requested().equals("stopped") && !ServiceIds.isHostService(service.id())))
                .filter(service -> !service.node().isEmpty())
                .toList();
        readGuestFiles(services);
        ConfigurationReader reader = new ConfigurationReader(this::text, _ -> {});
        Resources resources = Resources.of(
                reader.read(SectionFormat.RESOURCES),
                reader.read(SectionFormat.UNITS),
                reader.read(SectionFormat.OPTIONS),
                guestHomes);
        SectionFile rules = new Groups(reader.read(SectionFormat.GROUPS))
                .impliedRules(
                        reader.read(SectionFormat.RULES), resources.bySid().values());
        RrdFigures figures = new RrdFigures(text(".rrd"), members.keySet(), guestHomes);
        List<PreflightFacts.Placement> placements = placements(
                services,
                CompiledRules.of(resources.order().withImpliedRules(Rule.enabledIn(rules)), members.keySet()),
                figures.measured());
        if (nodePaths.localNode() != null) {
            // A local cluster emulates its services.
            return new PreflightFacts(
                    placements,
                    services.stream()
                            .map(each -> PreflightFacts.Service.withoutNeeds(each.id()))
                            .toList(),
                    List.of());
        }
        if (UnixAccounts.effectiveUser() != 0) {
            throw new IOException("only root can inspect the services");
        }
        String node = nodePaths.nodeName();
        ServiceRequirements requirements = new ServiceRequirements(
                PreflightPass::runProgram,
                node,
                this::text,
                figures,
                resources.bySid().values().stream()
                        .filter(Resource::isManaged)
                        .map(Resource::sid)
                        .toList(),
                ZonedDateTime.now(ZoneId.systemDefault()));
        List<PreflightFacts.Service> inspected = inspect(
                requirements,
                resources,
                placements.stream()
                        .filter(each ->
                                each.from().equals(node) || each.allowed().contains(node))
                        .toList());
        return new PreflightFacts(
                placements,
                inspected,
                state.systemdServices() == 0 ? List.of() : requirements.listeners(),
                reclaimableKib(ProcAndSysFiles.text(Path.of("/proc/spl/kstat/zfs/arcstats"))),
                false,
                state.systemdServices() == 0 ? null : requirements.inventory());
    }

    /** Returns by how much the ARC of ZFS is above its least size. */
    static long reclaimableKib(String arcstats) {
        long bytes = Pattern.compile("(?m)^(size|c_min) +\\d+ +(\\d{1,18})$")
                .matcher(arcstats)
                .results()
                .mapToLong(
                        line -> Long.parseLong(line.group(2)) * (line.group(1).equals("size") ? 1 : -1))
                .sum();
        return Math.max(0, bytes / 1024);
    }

    /** Inspects the groups in parallel, and the services of each in their start order. */
    private static List<PreflightFacts.Service> inspect(
            ServiceRequirements requirements, Resources resources, List<PreflightFacts.Placement> placements) {
        Collection<List<PreflightFacts.Placement>> groups = placements.stream()
                .sorted(Comparator.comparingInt(each -> resources.order().depth(each.service())))
                .collect(Collectors.groupingBy(each -> resources.order().ruleOf(each.service())))
                .values();
        return groups.stream()
                .gather(Gatherers.mapConcurrent(
                        PARALLEL_GROUPS,
                        group -> group.stream()
                                .map(each -> requirements.inspect(
                                        requireNonNull(resources.bySid().get(each.service())), each.from()))
                                .toList()))
                .flatMap(List::stream)
                .toList();
    }

    private String text(String path) {
        return files.getOrDefault(path, "");
    }

    /** The schedulers also count the guests that HA does not manage. */
    private void readGuestFiles(List<HaClusterState.Service> services) throws IOException {
        files.putAll(HaFilesProbe.readFiles(nodePaths, List.of(".vmlist", ".rrd"), ProbeDeadline.of(PROGRAM_TIME)));
        FactsJson.MAPPER
                .readTree(text(".vmlist"))
                .path("ids")
                .forEachEntry((id, guest) -> guestHomes.put(
                        (guest.path("type").asText().equals("qemu") ? "vm:" : "ct:") + id,
                        guest.path("node").asText()));
        List<String> paths = new ArrayList<>();
        services.stream()
                .filter(each -> !ServiceIds.isHostService(each.id()))
                .forEach(each ->
                        paths.add(PveStore.guestPath(each.id(), guestHomes.getOrDefault(each.id(), each.node()))));
        if (!paths.isEmpty()) {
            paths.addAll(ServiceRequirements.GUEST_FILES);
            files.putAll(HaFilesProbe.readFiles(nodePaths, paths, ProbeDeadline.of(PROGRAM_TIME)));
        }
    }

    private List<PreflightFacts.Placement> placements(
            List<HaClusterState.Service> services, CompiledRules rules, LoadFigures loads) {
        // The announced maxima are the sizes that the static scheduler takes from the configuration.
        FixedClusterView view = new FixedClusterView(nodePaths.nodeName(), members, guestHomes, _ -> loads);
        Map<String, Map<String, String>> targets = new HashMap<>();
        List<PreflightFacts.Placement> placements = new ArrayList<>();
        for (HaClusterState.Service service : services) {
            String target = targets.computeIfAbsent(
                            service.node(),
                            lost -> Forecast.afterLossOf(lost, path -> Optional.ofNullable(files.get(path)), view))
                    .getOrDefault(service.id(), "");
            List<String> allowed = members.keySet().stream()
                    .filter(node -> !node.equals(service.node())
                            && rules.nodeRule(service.id())
                                    .map(rule -> rule.allows(node))
                                    .orElse(true))
                    .toList();
            List<String> barred = services.stream()
                    .filter(other -> other.isWanted()
                            && rules.negativePartners(service.id()).contains(other.id()))
                    .map(HaClusterState.Service::node)
                    .distinct()
                    .toList();
            placements.add(new PreflightFacts.Placement(service.id(), service.node(), target, allowed, barred));
        }
        return placements;
    }

    private static Subprocess.ProcessResult runProgram(List<String> words, byte[] input) throws IOException {
        String subject = Stream.concat(
                        words.reversed().stream().filter(word -> word.startsWith("/")), Stream.of(words.getLast()))
                .findFirst()
                .orElseThrow();
        try {
            if (ProbeSubprocess.isStuckOn(words.getLast())) {
                throw new ProbeDeadline.DeadlineExceededException();
            }
            return ProbeSubprocess.run(
                    ProbeDeadline.of(PROGRAM_TIME),
                    input,
                    words.getFirst(),
                    words.stream().skip(1).toArray(String[]::new));
        } catch (ProbeDeadline.DeadlineExceededException late) {
            throw new IOException("the test of " + subject + " hangs", late);
        }
    }
}
