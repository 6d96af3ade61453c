package org.quorate.ha.store;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;

/**
 * Reads the files that people edit, and gives what is damaged in them its last good meaning. The master keeps that in copies in the
 * cluster file system, so all daemons and commands agree on it, also after a restart. An instance is for one thread.
 */
public final class ConfigurationReader {
    /** Has the term of the last master that kept the copies up to date. */
    static final String TERM = "ha/last-good/term";

    private record Parsed(String stored, String text, SectionFile file, List<String> faults) {}

    private record Repaired(Parsed source, String lastGood, SectionFile file) {}

    private final UnaryOperator<String> contents;
    private final Consumer<String> warnings;
    private final Map<SectionFormat, Parsed> parsed = new EnumMap<>(SectionFormat.class);
    private final Map<SectionFormat, Repaired> repaired = new EnumMap<>(SectionFormat.class);
    private final List<String> datacenterFaults = new ArrayList<>();
    private String datacenterText = "";
    private DatacenterConfig datacenter = DatacenterConfig.parse("", datacenterFaults::add);
    private String statusText = "";
    private ManagerStatus status = new ManagerStatus();
    private long unrecordedTerm;
    private boolean hasSeenSecrets;

    /**
     * Creates a reader.
     *
     * @param contents returns the content of a file below {@code /etc/pve}, which is empty if the file is missing
     * @param warnings receives the lines that cannot be read, once for each content of a file
     */
    public ConfigurationReader(UnaryOperator<String> contents, Consumer<String> warnings) {
        this.contents = contents;
        this.warnings = warnings;
    }

    /** Returns where the last good meaning of a file is kept. That of a private file is private too. */
    public static String lastGoodPath(String path) {
        return path.startsWith("priv/")
                ? path + ".last-good"
                : "ha/last-good/" + path.substring(path.indexOf('/') + 1) + ".copy";
    }

    /** Returns the paths of all files that {@link #read} may need for these formats, apart from those of {@link ResourceSecrets}. */
    public static List<String> sourcesOf(SectionFormat... formats) {
        List<String> paths = new ArrayList<>(List.of(PveStore.MANAGER_STATUS, TERM));
        for (SectionFormat format : formats) {
            paths.addAll(List.of(format.path(), lastGoodPath(format.path())));
        }
        return paths;
    }

    public SectionFile read(SectionFormat format) {
        Parsed source = parse(format);
        SectionFile file = source.file();
        if (file.isIntact()) {
            return file;
        }
        String lastGood =
                lastGood(format.path()).orElseGet(() -> heldByStatus(file).meaning());
        Repaired last = repaired.get(format);
        if (last == null || !last.source().equals(source) || !last.lastGood().equals(lastGood)) {
            // The only faults of a copy are the marks of held sections.
            last = new Repaired(source, lastGood, file.withLastGood(format.parse(lastGood, _ -> {})));
            repaired.put(format, last);
        }
        return last.file();
    }

    private Parsed parse(SectionFormat format) {
        String stored = contents.apply(format.path());
        String text = withSecrets(format.path(), stored);
        Parsed last = parsed.get(format);
        if (last == null || !last.stored().equals(stored) || !last.text().equals(text)) {
            List<String> faults = new ArrayList<>();
            SectionFile file = format.parse(text, warnings.andThen(faults::add));
            // Every auditor sees the digest, and could test guesses of a password against one that covered it.
            last = new Parsed(stored, text, text.equals(stored) ? file : file.withDigestOf(stored), faults);
            parsed.put(format, last);
        }
        return last;
    }

    /** Returns the content of a file with the secrets to which it refers. */
    String withSecrets(String path, String stored) {
        if (!SecretFiles.FILES.contains(path) && !SecretFiles.COPIES.contains(path)) {
            return stored;
        }
        String text = ResourceSecrets.reveal(stored, contents);
        hasSeenSecrets = hasSeenSecrets || ResourceSecrets.exposes(text);
        return text;
    }

    /** Returns whether a file that was read has had a secret. A cluster without any pays nothing for them. */
    boolean hasSeenSecrets() {
        return hasSeenSecrets;
    }

    public DatacenterConfig readDatacenter() {
        String text = contents.apply(DatacenterConfig.PATH);
        if (!text.equals(datacenterText)) {
            datacenterFaults.clear();
            datacenter = DatacenterConfig.parse(text, warnings.andThen(datacenterFaults::add));
            datacenterText = text;
        }
        return datacenter.damaged().isEmpty()
                ? datacenter
                : datacenter.withLastGood(
                        DatacenterConfig.parse(lastGood(DatacenterConfig.PATH).orElse(""), _ -> {}));
    }

    /** Returns the lines of all files that cannot be read, each file's followed by what the manager does about them. */
    public List<String> problems() {
        List<String> problems = new ArrayList<>();
        for (SectionFormat format : SectionFormat.values()) {
            problems.addAll(parse(format).faults());
            problems.addAll(read(format).consequences());
        }
        DatacenterConfig _ = readDatacenter();
        problems.addAll(datacenterFaults);
        return problems;
    }

    private Optional<String> lastGood(String path) {
        String copy = lastGoodPath(path);
        return hasCurrentCopies() ? Optional.of(withSecrets(copy, contents.apply(copy))) : Optional.empty();
    }

    /** Lets copies that are current now stay so in this new term of the local master, even if it fails to write {@link #TERM}. */
    void noteUnrecordedTerm(long term) {
        if (hasCurrentCopies()) {
            unrecordedTerm = term;
        }
    }

    void noteTermRecorded() {
        unrecordedTerm = 0;
    }

    /** Proxmox's master keeps no copies, so after it has run, the copies may be months old. */
    private boolean hasCurrentCopies() {
        // A master writes its term before its status, so they are read in the opposite order.
        ManagerStatus present = status();
        String term = contents.apply(TERM).strip();
        return term.matches("[0-9]{1,18}")
                && (present.masterNode == null
                        || (!present.version.isNone()
                                && (present.version.term() <= Long.parseLong(term)
                                        || present.version.term() == unrecordedTerm)));
    }

    private ManagerStatus status() {
        String text = contents.apply(PveStore.MANAGER_STATUS);
        if (!text.equals(statusText)) {
            statusText = text;
            try {
                status = ManagerStatusJson.parse(text);
            } catch (HaException damaged) {
                // The master needs the configuration to rebuild its status, so the last readable status has to do.
                warnings.accept("unable to check the age of the last good configuration - " + damaged.getMessage());
            }
        }
        return status;
    }

    /** Without a copy, the master's status still says which services are managed, and whether they run. */
    private SectionFile heldByStatus(SectionFile file) {
        List<Section> held = new ArrayList<>();
        Map<String, Section> readable = file.byKey();
        status().services.forEach((sid, entry) -> {
            if (SectionFormat.ofService(sid) == file.format() && (file.isDamaged(sid) || !readable.containsKey(sid))) {
                Section section = readable.getOrDefault(sid, Section.of(ServiceIds.type(sid), ServiceIds.name(sid)));
                RequestedState state = isMeantToRun(entry, section) ? RequestedState.STARTED : RequestedState.DISABLED;
                held.add(section.with(ResourceOption.STATE.key(), state.word()));
            }
        });
        return SectionFile.holding(file.format(), held);
    }

    private static boolean isMeantToRun(ServiceEntry entry, Section readable) {
        boolean isRequested = RequestedState.parse(readable.value(ResourceOption.STATE)) == RequestedState.STARTED;
        return switch (entry.state) {
            case STARTED, REQUEST_START, REQUEST_START_BALANCE, ERROR -> true;
            case STOPPED, REQUEST_STOP -> false;
            case RECOVERY -> isRequested;
            case FREEZE, FENCE, MIGRATE, RELOCATE ->
                entry.runState == RunState.UNKNOWN ? isRequested : entry.runState != RunState.STOPPED;
        };
    }
}
