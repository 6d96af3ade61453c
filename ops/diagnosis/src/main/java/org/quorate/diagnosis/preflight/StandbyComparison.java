package org.quorate.diagnosis.preflight;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.PreflightFacts;

/**
 * Finds what a standby lacks. Much of what a service needs is declared nowhere, so the node on which it works is the
 * reference.
 */
record StandbyComparison(String homeName, PreflightFacts.Service home, PreflightFacts.Service standby) {
    /** Nodes may partition their own disks differently. */
    private static final Pattern SYSTEM_MOUNT =
            Pattern.compile("/(dev.*|usr|usr/local|home|opt|tmp|var|var/(tmp|log|lib))?");

    private static final Pattern ONLY_READ = Pattern.compile("/(etc|usr|s?bin|lib)(/.*)?");

    /** Returns clauses about the standby, given the ports that are in use there. */
    Set<String> problems(List<PreflightFacts.Port> listeners) {
        Set<String> problems = new LinkedHashSet<>(standby.problems());
        if (problems.isEmpty() && standby.untested().isEmpty()) {
            home.components().stream()
                    .filter(each -> !standby.components().contains(each))
                    .forEach(each -> problems.add("it lacks " + each + ", which it uses on " + homeName));
        }
        for (PreflightFacts.PathState there : standby.paths()) {
            home.paths().stream()
                    .filter(here -> here.path().equals(there.path())
                            && here.user().equals(there.user())
                            && here.error().isEmpty())
                    .forEach(here -> difference(here, there).ifPresent(problems::add));
        }
        standby.userIds().forEach((user, id) -> {
            String expected = home.userIds().getOrDefault(user, id);
            if (!expected.equals(id)) {
                problems.add(otherId("user " + user, id, homeName, expected));
            }
        });
        Stream.concat(home.ports().stream(), standby.ports().stream())
                .flatMap(port -> listeners.stream().filter(port::conflictsWith))
                // The service inherits what its own socket unit has.
                .filter(taken -> taken.process().isEmpty() || !standby.ports().contains(taken))
                .forEach(taken -> problems.add(taken.inUse()));
        long limit = standby.memoryLimitKib();
        if (limit > 0 && limit < home.memoryKib() && limit != home.memoryLimitKib()) {
            problems.add(
                    "MemoryMax= allows " + limit + " KiB, but it needs " + home.memoryKib() + " KiB on " + homeName);
        }
        return problems;
    }

    /** Returns clauses about the databases that would serve another directory on the standby. */
    Stream<String> dataProblems() {
        return standby.dataDirectories().entrySet().stream()
                .filter(each ->
                        !each.getValue().equals(home.dataDirectories().getOrDefault(each.getKey(), each.getValue())))
                .map(each -> each.getKey() + " has the data directory " + each.getValue() + ", but " + homeName
                        + " uses " + home.dataDirectories().get(each.getKey()));
    }

    static String otherId(String account, String id, String homeName, String expected) {
        return "the " + account + " has the id " + id + ", but " + homeName + " writes the shared data with the id "
                + expected;
    }

    private Optional<String> difference(PreflightFacts.PathState here, PreflightFacts.PathState there) {
        String unlike = ", unlike on " + homeName;
        if (there.mount().length() < here.mount().length()
                && !SYSTEM_MOUNT.matcher(here.mount()).matches()) {
            return Optional.of(here.mount() + " is not mounted" + unlike);
        }
        if (!there.error().isEmpty()) {
            return Optional.of(there.user() + " cannot reach " + there.path() + unlike + ": " + there.error());
        }
        boolean isWritten =
                here.access().contains("w") && !ONLY_READ.matcher(here.path()).matches();
        if (isWritten && (there.readOnly() || there.full())) {
            return Optional.of("the file system " + there.mount() + " is " + (there.readOnly() ? "read-only" : "full"));
        }
        if (here.access().contains("r") && !there.access().contains("r")) {
            return Optional.of(there.user() + " may not read " + there.path() + unlike);
        }
        if (here.access().contains("x") && !there.access().contains("x")) {
            return Optional.of(there.user() + " may not " + (here.access().contains("d") ? "enter " : "execute ")
                    + there.path() + unlike);
        }
        return isWritten && !there.access().contains("w")
                ? Optional.of(there.user() + " may not write " + there.path() + unlike)
                : Optional.empty();
    }
}
