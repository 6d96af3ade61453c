package org.quorate.diagnosis.probe;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.ha.store.PveStore;

/** Reads the details of a mount that answers: its usage, its locks, and the files by which nodes trust each other. */
record MountReading(Map<String, Entry> entries, MountFacts.@Nullable Usage usage, Map<String, String> files) {
    /**
     * The part of the script of {@link PmxcfsProbe} that prints these details. It names every file, because listing a directory can
     * take long, and that of the top directory waits for a change of corosync.conf. The keys never leave this process.
     */
    static final String SCRIPT = """
            printf '\\0'; stat -f -c '%S %b %f %c %d' .
            printf '\\0'; stat -c '%Y %s %n' corosync.conf corosync.conf.new user.cfg storage.cfg jobs.cfg ha/resources.cfg \\
                ha/manager_status firewall/cluster.fw priv/authorized_keys priv/known_hosts priv/tfa.cfg priv/token.cfg priv/lock/* \\
                priv/off-nodes/*
            printf '\\0'; head -v -c 131072 corosync.conf.new pve-root-ca.pem priv/pve-root-ca.key local/pve-ssl.pem local/pve-ssl.key \\
                local/pveproxy-ssl.pem local/pveproxy-ssl.key local/ssh_known_hosts priv/authorized_keys
            """;

    /** The length at which the script cuts a file off. */
    static final int MAX_FILE_BYTES = 131_072;

    private static final String LOCKS = "priv/lock/";
    private static final String OFF_MARKS = PveStore.OFF_MARKS + '/';
    private static final int MAX_LOCKS = 20;
    private static final long LARGE_BYTES = 900 << 10;
    private static final Pattern ENTRY = Pattern.compile("(?m)^(\\d{1,12}) (\\d{1,12}) (.{1,300})$");
    private static final Pattern USAGE =
            Pattern.compile("(\\d{1,7}) (\\d{1,11}) (\\d{1,20}) (\\d{1,18}) (\\d{1,20})\\s*");
    private static final Pattern HEADER = Pattern.compile("(?:^|\\n)==> (\\S+) <==\\n");

    record Entry(long changedMs, long bytes) {}

    /** Parses the three parts that {@link #SCRIPT} prints. */
    static MountReading parse(String usage, String status, String contents) {
        Map<String, Entry> entries = new TreeMap<>();
        ENTRY.matcher(status)
                .results()
                .forEach(line -> entries.put(
                        line.group(3), new Entry(1000 * Long.parseLong(line.group(1)), Long.parseLong(line.group(2)))));
        List<String> names = HEADER.matcher(contents)
                .results()
                .map(header -> header.group(1))
                .toList();
        String[] bodies = HEADER.split(contents, -1);
        Map<String, String> files = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            files.put(names.get(i), bodies[i + 1]);
        }
        return new MountReading(entries, usage(usage), files);
    }

    private static MountFacts.@Nullable Usage usage(String text) {
        Matcher numbers = USAGE.matcher(text);
        if (!numbers.matches()) {
            return null;
        }
        long blockBytes = Long.parseLong(numbers.group(1));
        long blocks = Long.parseLong(numbers.group(2));
        long entries = Long.parseLong(numbers.group(4));
        return new MountFacts.Usage(
                used(blocks, numbers.group(3)) * blockBytes,
                blocks * blockBytes,
                used(entries, numbers.group(5)),
                entries);
    }

    /** Beyond the limit, the free amount can wrap around. */
    private static long used(long total, String free) {
        return free.length() > 18 || Long.parseLong(free) > total ? total : total - Long.parseLong(free);
    }

    long confChangedMs() {
        Entry conf = entries.get("corosync.conf");
        return conf == null ? 0 : Math.max(1, conf.changedMs());
    }

    MountFacts.@Nullable Draft draft() {
        Entry draft = entries.get("corosync.conf.new");
        return draft == null
                ? null
                : new MountFacts.Draft(
                        draft.changedMs(), ConfigFileProbe.settings(files.getOrDefault("corosync.conf.new", "")));
    }

    Map<String, Long> largeFiles() {
        return entries.entrySet().stream()
                .filter(each ->
                        each.getValue().bytes() >= LARGE_BYTES && !each.getKey().startsWith(LOCKS))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().bytes()));
    }

    /** HA leaves its locks behind on purpose, so that they expire. */
    Map<String, Long> locks() {
        return entries.entrySet().stream()
                .filter(each ->
                        each.getKey().startsWith(LOCKS) && !each.getKey().startsWith(LOCKS + "ha_"))
                .sorted(Comparator.comparingLong(each -> each.getValue().changedMs()))
                .limit(MAX_LOCKS)
                .collect(Collectors.toMap(
                        each -> each.getKey().substring(LOCKS.length()),
                        each -> each.getValue().changedMs()));
    }

    List<String> markedOff() {
        return entries.keySet().stream()
                .filter(path -> path.startsWith(OFF_MARKS))
                .map(path -> path.substring(OFF_MARKS.length()))
                .toList();
    }
}
