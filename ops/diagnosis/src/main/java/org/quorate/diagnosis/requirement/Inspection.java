package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.base.PathNames;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.diagnosis.fact.SecretRedactor;
import org.quorate.host.LinkStates;
import org.quorate.posix.net.NetworkInterfaces;

/** Tests single needs of one service on this machine, and collects the results. */
final class Inspection {
    private static final int MAX_TEXTS = 5;
    private static final int MAX_TEXT_LENGTH = 400;
    private static final int MAX_PATHS = 40;

    private static final Pattern PATH = Pattern.compile("(?<![^\\s=,'\"(<>])/[a-z][\\w-]*+(?:/[\\w.@+-]++)*+");
    private static final Pattern VOLATILE =
            Pattern.compile("/(proc|sys|run|tmp|var/(run|tmp|lock)|dev/(null|shm|fd|tcp|udp|std\\w+))(/.*)?");
    private static final Pattern INPUT_FILE = Pattern.compile(
            "/(etc|usr|dev)/.*|.*\\.(conf|cfg|cnf|ini|env|ya?ml|toml|xml|pem|crt|key|sh|py|pl|rb|js|php|jar)");

    final InspectedMachine machine;
    final Provisions provided = new Provisions();

    /** Whether the service is assigned to this node. */
    final boolean isHome;

    final Set<String> components = new TreeSet<>();
    final Set<PreflightFacts.Port> ports = new LinkedHashSet<>();
    final Map<String, String> dataDirectories = new TreeMap<>();
    final Set<String> ids = new TreeSet<>();

    /** Its command lines, with their scripts. */
    final StringBuilder commands = new StringBuilder();

    List<String> localData = List.of();
    List<String> sharedData = List.of();
    boolean isUnsettled;
    List<String> names = List.of();
    long memoryKib;
    long memoryLimitKib;
    long startMs;
    boolean needsReplicas;

    private final Set<String> problems = new LinkedHashSet<>();
    private final Set<String> untested = new LinkedHashSet<>();
    private final Set<PreflightFacts.PathState> paths = new LinkedHashSet<>();
    private final List<PreflightFacts.Replica> replicas = new ArrayList<>();
    private final Set<String> missing = new HashSet<>();
    private final Map<String, String> userIds = new TreeMap<>();

    Inspection(InspectedMachine machine, boolean isHome) {
        this.machine = machine;
        this.isHome = isHome;
    }

    static List<String> pathsIn(String text) {
        return PATH.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    /** Returns the first group of each match. */
    static List<String> matches(String expression, String text) {
        return Pattern.compile(expression)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    void problem(String clause) {
        problems.add(clause);
    }

    void untested(String clause) {
        untested.add(clause);
    }

    /** A test that has a file open on the service's own storage could keep a stop from unmounting it. */
    boolean mayRunTests() {
        return !isHome || !provided.hasStorage();
    }

    /** Reports the error of a test, unless it is about a file that will be there at the start. */
    void testFailed(String test, String error) throws IOException {
        for (String path : pathsIn(error)) {
            if (stat(InspectedMachine.ROOT, path).isEmpty()) {
                return;
            }
        }
        problem(test + " fails: " + error);
    }

    /** Returns the state of a path, or nothing if the start provides it, or if looking at it would mount something. */
    Optional<PreflightFacts.PathState> stat(String user, String path) throws IOException {
        if (!path.startsWith("/") || provided.covers(path)) {
            return Optional.empty();
        }
        return machine.stat(user, path, provided.mounts)
                .filter(resolved -> !provided.covers(resolved.target()))
                .map(InspectedMachine.Resolved::state);
    }

    boolean isExecutable(String path) throws IOException {
        return stat(InspectedMachine.ROOT, path)
                .filter(state -> state.access().matches("r?w?x"))
                .isPresent();
    }

    boolean require(String role, String path) throws IOException {
        return require(role, path, InspectedMachine.ROOT);
    }

    /**
     * Reports a path that does not exist, and returns whether it is there now.
     *
     * @param user the user whose access is compared with that on the service's node
     */
    boolean require(String role, String path, String user) throws IOException {
        PreflightFacts.PathState state = stat(InspectedMachine.ROOT, path).orElse(null);
        if (state == null) {
            return false;
        }
        if (state.error().isEmpty()) {
            compare(user, path);
        } else if (missing.add(path)) {
            problem(role + ' ' + path + " cannot be used: " + state.error());
        }
        return state.error().isEmpty();
    }

    /** Notes a path that is needed if the service's node has it. */
    void compare(String user, String path) throws IOException {
        if (paths.size() < MAX_PATHS && !VOLATILE.matcher(path).matches()) {
            stat(user, path)
                    .filter(state -> !paths.contains(state) && hasRoom())
                    .ifPresent(paths::add);
        }
    }

    List<String> examinedPaths() {
        return paths.stream().map(PreflightFacts.PathState::path).toList();
    }

    void replica(PreflightFacts.Replica replica) {
        if (hasRoom()) {
            replicas.add(replica);
        }
    }

    private boolean hasRoom() {
        boolean hasRoom = machine.admitsPath();
        if (!hasRoom) {
            untested("the services have more than " + InspectedMachine.MAX_PATHS + " paths and replicas");
        }
        return hasRoom;
    }

    /**
     * Compares the paths in a command line or a script. Of a file that the service may create, only the directory
     * counts.
     */
    void compareMentioned(String user, String text) throws IOException {
        commands.append(text).append('\n');
        for (String path : pathsIn(new SecretRedactor(List.of()).redact(text)).stream()
                .limit(MAX_PATHS)
                .toList()) {
            PreflightFacts.PathState state =
                    VOLATILE.matcher(path).matches() ? null : stat(user, path).orElse(null);
            if (state != null) {
                boolean isInput =
                        INPUT_FILE.matcher(path).matches() || state.access().matches(".*[dx].*");
                if (isInput || !isHome) {
                    compare(user, path);
                }
                if (!isInput) {
                    compare(user, PathNames.parentOf(path));
                }
            }
        }
    }

    /** Reports a user who does not exist, and returns the user to test with. */
    String requireUser(String user) throws IOException {
        if (user.isEmpty() || user.equals(InspectedMachine.ROOT)) {
            return InspectedMachine.ROOT;
        }
        InspectedMachine.Outcome id = machine.run("id", "-u", "--", user);
        if (id.status() == 0) {
            userIds.put(user, id.output().strip());
            return user;
        }
        if (!user.matches("\\d+")) {
            problem("the user " + user + " does not exist");
        }
        return InspectedMachine.ROOT;
    }

    void requireInterface(String name) throws IOException {
        LinkStates links = LinkStates.read();
        if (!provided.hasUnknownNetwork || links.isUp(name)) {
            links.problem(name).ifPresent(this::problem);
        }
    }

    /** A bridge without ports has no carrier until its first guest starts. */
    void requireBridge(String name) throws IOException {
        if (!LinkStates.read().isUp(name)) {
            requireInterface(name);
        }
    }

    /** Notes a TCP port of the configuration. */
    void listensOn(String host, int port) throws IOException {
        ports.add(new PreflightFacts.Port("tcp", host, port, ""));
        requireAddress(host);
    }

    /** Reports an address to which the service could not bind. */
    void requireAddress(String host) throws IOException {
        IpAddress address = IpAddress.parse(host);
        if (address != null
                && !host.matches("0\\.0\\.0\\.0|::|127\\..*")
                && !provided.hasUnknownNetwork
                && !provided.addresses.contains(address)
                && NetworkInterfaces.addresses().stream()
                        .noneMatch(each -> each.address().isSameAddress(address))
                && !machine.read("/proc/sys/net/ipv" + (address.isV6() ? 6 : 4) + "/ip_nonlocal_bind")
                        .startsWith("1")) {
            problem(PreflightFacts.Port.lacksAddress(host));
        }
    }

    PreflightFacts.Service result(String sid) {
        boolean sharesData = provided.hasStorage()
                || !sharedData.isEmpty()
                || paths.stream().anyMatch(path -> machine.data.isShared(path.mount()));
        return new PreflightFacts.Service(
                sid,
                publishable(problems),
                publishable(untested),
                paths.stream().filter(path -> !missing.contains(path.path())).toList(),
                List.copyOf(components),
                sharesData || !isHome ? userIds : Map.of(),
                dataDirectories,
                List.copyOf(ports),
                memoryKib,
                memoryLimitKib,
                startMs,
                needsReplicas,
                List.copyOf(replicas),
                new PreflightFacts.Usage(
                        localData, sharedData, List.copyOf(ids), names, provided.names(), isUnsettled));
    }

    /** A program may quote a line of its configuration, and every local user can read the facts. */
    private static List<String> publishable(Set<String> texts) {
        return texts.stream()
                .limit(MAX_TEXTS)
                .map(SecretRedactor::redactForAnyUser)
                .map(text -> text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "..." : text)
                .toList();
    }
}
