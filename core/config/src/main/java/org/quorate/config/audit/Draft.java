package org.quorate.config.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.file.LenientReading;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.key.KeyValues;

/** A configuration in memory that is mended step by step, with the problems that were met on the way. */
final class Draft {
    private final String path;
    private final LenientReading file;
    private final Cmap map;
    private final AssumedMachine machine;
    private final List<Problem> problems = new ArrayList<>();
    private final Map<Problem, Warning> warnings = new LinkedHashMap<>();

    Draft(String path, LenientReading file, AssumedMachine machine) {
        this.path = path;
        this.file = file;
        this.machine = machine;
        map = copyOf(file.map());
        file.flaws()
                .forEach(flaw -> problems.add(new Problem(
                        Problem.Kind.ERROR, flaw.file(), flaw.line(), flaw.key(), flaw.reason(), flaw.remedy())));
    }

    static Cmap copyOf(Cmap original) {
        Cmap copy = new Cmap();
        original.withPrefix("").forEach(copy::set);
        return copy;
    }

    Cmap map() {
        return map;
    }

    AssumedMachine machine() {
        return machine;
    }

    List<Problem> problems() {
        return problems;
    }

    /** The code and values of each problem that does not stop a node. */
    Map<Problem, Warning> warnings() {
        return warnings;
    }

    KeyValues values() {
        return EffectiveValue.valuesOf(map);
    }

    /** Those that begin with the prefix, in a list that stays as it is when the map changes. */
    List<String> keys(String prefix) {
        return List.copyOf(map.withPrefix(prefix).keySet());
    }

    /** Of the keys that match, those with this text. */
    List<String> keysWith(String regex, String text) {
        return keys("").stream()
                .filter(key -> key.matches(regex) && text(key).equals(text))
                .toList();
    }

    /** Of a number, too; empty if it is not set. */
    String text(String key) {
        CmapValue value = map.get(key);
        return value == null ? "" : value.text();
    }

    boolean has(String key) {
        return map.get(key) != null;
    }

    void set(String key, String text) {
        map.set(key, CmapValue.string(text));
    }

    /** {@code nodelist.node.P.} of each node, in the order of the file. */
    List<String> nodes() {
        return keys("nodelist.node.").stream()
                .filter(key -> key.matches("nodelist\\.node\\.\\d{1,6}\\..*"))
                .map(key -> Integer.valueOf(key.split("\\.", -1)[2]))
                .distinct()
                .sorted()
                .map(position -> "nodelist.node." + position + '.')
                .toList();
    }

    /** By which the machine of a node finds itself; empty if it cannot. */
    String nameOf(String node) {
        return has(node + "name") ? text(node + "name") : text(node + "ring0_addr");
    }

    /** For messages. */
    String title(String node) {
        String name = nameOf(node);
        return name.isEmpty()
                        || linesOf(node + (has(node + "name") ? "name" : "ring0_addr"))
                                .isEmpty()
                ? "this node"
                : "node " + name;
    }

    List<Integer> linesOf(String key) {
        return file.linesOf(key);
    }

    /** Of a key; of one that is missing, the first line of the keys beside it; else 0. */
    int lineOf(String key) {
        if (!linesOf(key).isEmpty()) {
            return linesOf(key).getLast();
        }
        String section = key.substring(0, key.lastIndexOf('.') + 1);
        return section.isEmpty()
                ? 0
                : file.map().withPrefix(section).keySet().stream()
                        .flatMap(other -> linesOf(other).stream())
                        .min(Comparator.naturalOrder())
                        .orElse(0);
    }

    void error(String key, String what, String remedy) {
        add(Problem.Kind.ERROR, key, what, remedy);
    }

    /** An error that is mended by doing without the key. */
    void reject(String key, String what, String remedy) {
        error(key, what, remedy);
        map.delete(key);
    }

    void machineError(String key, String what, String remedy) {
        if (!machine.isAnyMachine()) {
            add(Problem.Kind.MACHINE_ERROR, key, what, remedy);
        }
    }

    void deviceError(String key, String what, String remedy) {
        if (add(Problem.Kind.DEVICE_ERROR, key, what, remedy)) {
            warnings.put(problems.getLast(), WarningCode.INVALID_DEVICE_VALUE.with(text(key)));
        }
    }

    void warning(Warning warning, String key, String what, String remedy) {
        if (add(Problem.Kind.WARNING, key, what, remedy)) {
            warnings.put(problems.getLast(), warning);
        }
    }

    /** A key is blamed once: what else is said of it follows from the first problem, or from how that was mended. */
    private boolean add(Problem.Kind kind, String key, String what, String remedy) {
        if (key.isEmpty() || problems.stream().noneMatch(known -> known.key().equals(key))) {
            problems.add(new Problem(kind, path, lineOf(key), key, what, remedy));
            return true;
        }
        return false;
    }
}
