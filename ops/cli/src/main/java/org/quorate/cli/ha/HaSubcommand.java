package org.quorate.cli.ha;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.command.ProxmoxSyntax;
import org.quorate.cli.selection.PatienceOption;
import org.quorate.diagnosis.probe.Patience;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.ha.HaRequest;

/** Lists the commands of {@code ha-manager} with the operation that each runs (spec 75 §13), and parses their arguments. */
public enum HaSubcommand implements ProxmoxSyntax.Command {
    MAINTENANCE_DISABLE("crm-command node-maintenance disable", "<node>", HaRequest.DISABLE_MAINTENANCE),
    MAINTENANCE_ENABLE("crm-command node-maintenance enable", "<node>", HaRequest.ENABLE_MAINTENANCE),
    CRM_MIGRATE("crm-command migrate", "<sid> <node>", HaRequest.MIGRATE),
    CRM_RELOCATE("crm-command relocate", "<sid> <node>", HaRequest.RELOCATE),
    ARM("crm-command arm-ha", "", HaRequest.ARM),
    DISARM("crm-command disarm-ha", "<resource-mode>", HaRequest.DISARM),
    STOP("crm-command stop", "<sid> <timeout>", HaRequest.STOP),
    RULES_ADD("rules add", "<type> <rule> [OPTIONS]", HaRequest.ADD_RULE),
    RULES_CONFIG("rules config", " [OPTIONS] [FORMAT_OPTIONS]", HaRequest.LIST_RULES),
    RULES_LIST("rules list", " [OPTIONS] [FORMAT_OPTIONS]", HaRequest.LIST_RULES),
    RULES_REMOVE("rules remove", "<rule>", HaRequest.REMOVE_RULE),
    RULES_SET("rules set", "<type> <rule> [OPTIONS]", HaRequest.SET_RULE),
    GROUPADD("groupadd", "<group> --nodes <string> [OPTIONS]", HaRequest.ADD_GROUP),
    GROUPCONFIG("groupconfig", "", HaRequest.LIST_GROUPS),
    GROUPREMOVE("groupremove", "<group>", HaRequest.REMOVE_GROUP),
    GROUPSET("groupset", "<group> [OPTIONS]", HaRequest.SET_GROUP),
    ADD("add", "<sid> [OPTIONS]", HaRequest.ADD_RESOURCE),
    CONFIG("config", " [OPTIONS]", HaRequest.LIST_RESOURCES),
    REMOVE("remove", "<sid> [OPTIONS]", HaRequest.REMOVE_RESOURCE),
    SET("set", "<sid> [OPTIONS]", HaRequest.SET_RESOURCE),
    STATUS("status", " [OPTIONS]", HaRequest.STATUS),
    MIGRATE("migrate", "<sid> <node>", HaRequest.MIGRATE),
    RELOCATE("relocate", "<sid> <node>", HaRequest.RELOCATE),

    // Proxmox VE does not have the commands from here on.
    ACCEPT_STALE("accept-stale", "<sid> [OPTIONS]", HaRequest.ACCEPT_STALE),
    CLEANUP("cleanup", "<sid> [OPTIONS]", HaRequest.CLEANUP),
    CONFIRM_OFF("confirm-off", "<node> [OPTIONS]", HaRequest.CONFIRM_OFF),
    EXPLAIN("explain", "<sid> [OPTIONS]", HaRequest.EXPLAIN),
    FENCE_DEVICE_LIST("fence-device list", " [OPTIONS]", HaRequest.LIST_FENCE_DEVICES),
    FENCE_DEVICE_REMOVE("fence-device remove", "<node> [OPTIONS]", HaRequest.REMOVE_FENCE_DEVICE),
    FENCE_DEVICE_SET("fence-device set", "<node> [OPTIONS]", HaRequest.SET_FENCE_DEVICE),
    FENCE_TEST("fence-test", "<node> [OPTIONS]", HaRequest.TEST_FENCE_DEVICE),
    OPTIONS("options", " [OPTIONS]", HaRequest.SET_OPTIONS),
    PREFLIGHT("preflight", "[<node>] [OPTIONS]", HaRequest.STATUS),
    RESTART("restart", "<sid> [OPTIONS]", HaRequest.RESTART),
    SHUTDOWN("shutdown", " [OPTIONS]", HaRequest.SHUTDOWN);

    /** The flags that Quorate has added. They take a value only after an equals sign, so they may precede a number. */
    private static final Set<String> OWN_FLAGS = Set.of("dry-run", "json", "storage-is-fenced", "wait", "yes");

    /** The options that must not make an abbreviation of Proxmox's ambiguous. */
    private static final Set<String> OWN_OPTIONS = Stream.concat(OWN_FLAGS.stream(), HaRequest.SERVICE_OPTIONS.stream())
            .collect(Collectors.toUnmodifiableSet());

    /**
     * A parsed command line.
     *
     * @param parameters those of the operation, which are valid
     * @param presentation the options that only the command line has
     */
    record Call(HaRequest request, Map<String, String> parameters, ValidatedParameters presentation) {}

    private final String words;
    private final String arguments;
    private final HaRequest request;

    HaSubcommand(String words, String arguments, HaRequest request) {
        this.words = words;
        this.arguments = arguments;
        this.request = request;
    }

    @Override
    public String words() {
        return words;
    }

    @Override
    public boolean isProxmox() {
        return compareTo(RELOCATE) <= 0;
    }

    HaRequest request() {
        return request;
    }

    String synopsis() {
        return "ha-manager " + words + ' ' + arguments;
    }

    private List<String> positional() {
        return Stream.of(arguments.split(" "))
                .takeWhile(word -> word.matches("\\[?<.*"))
                .map(word -> word.replaceAll("[\\[<>\\]]", ""))
                .toList();
    }

    private ParameterSchema presentation() {
        ParameterSchema common = request.isChange()
                ? ParameterSchema.NONE.flag("json").flag("dry-run")
                : ParameterSchema.NONE.flag("json");
        return switch (this) {
            case ADD,
                    SET,
                    REMOVE,
                    MIGRATE,
                    RELOCATE,
                    CRM_MIGRATE,
                    CRM_RELOCATE,
                    STOP,
                    RESTART,
                    CLEANUP,
                    ACCEPT_STALE,
                    MAINTENANCE_ENABLE,
                    MAINTENANCE_DISABLE ->
                common.flag("wait").optional("wait-timeout", ParameterFormat.integer(1, ChangeWait.MAX_SECONDS));
            case PREFLIGHT ->
                common.optional("node", ParameterFormat.TEXT)
                        .optional(
                                "timeout",
                                ParameterFormat.integer(PatienceOption.MIN_SECONDS, Patience.MAX_LIMIT.toSeconds()));
            case STATUS -> common.flag("verbose");
            case CONFIRM_OFF, SHUTDOWN -> common.flag("yes");
            case RULES_CONFIG, RULES_LIST ->
                common.optional("output-format", ParameterFormat.oneOf(List.of("text", "json", "json-pretty", "yaml")))
                        .flag("human-readable")
                        .flag("noborder")
                        .flag("noheader")
                        .flag("quiet");
            default -> common;
        };
    }

    private Map<String, ParameterFormat> formats() {
        Map<String, ParameterFormat> formats = new TreeMap<>(request.schema().formats());
        formats.putAll(presentation().formats());
        return formats;
    }

    /** Returns the names of the options, sorted. */
    public List<String> options() {
        return formats().keySet().stream()
                .filter(name -> !positional().contains(name))
                .toList();
    }

    /** Returns the command that a command line begins with. Each word may be abbreviated. */
    static Optional<HaSubcommand> of(List<String> line) {
        return ProxmoxSyntax.select(List.of(values()), line);
    }

    /** Parses a command line that begins with this command's name. */
    Call read(List<String> line, OperatorConsole operator) throws OperationException {
        ProxmoxSyntax.Arguments given = new ProxmoxSyntax(
                        options(), formats(), OWN_OPTIONS, name -> !OWN_FLAGS.contains(name))
                .read(this, line, operator);
        int required = positional().size() - (arguments.contains("[<") ? 1 : 0);
        if (given.plain().size() < required
                || given.plain().size() > positional().size()) {
            throw new OperationException(
                    OperationException.Kind.PARAMETER,
                    given.plain().size() < positional().size() ? "not enough arguments" : "too many arguments");
        }
        Map<String, String> parameters = new TreeMap<>();
        Map<String, String> shown = new TreeMap<>();
        Map<String, String> values = new TreeMap<>(given.values());
        positional()
                .subList(0, given.plain().size())
                .forEach(name -> values.put(name, given.plain().removeFirst()));
        values.forEach(
                (name, value) -> (presentation().formats().containsKey(name) ? shown : parameters).put(name, value));
        // The route takes any type as a filter, but on a command line an unknown one is a typing error.
        ValidatedParameters _ = this == CONFIG
                ? request.schema().optional("type", HaRequest.RESOURCE_TYPE).check(parameters)
                : request.check(parameters);
        return new Call(
                this == OPTIONS && parameters.isEmpty() ? HaRequest.READ_OPTIONS : request,
                parameters,
                presentation().check(shown));
    }
}
