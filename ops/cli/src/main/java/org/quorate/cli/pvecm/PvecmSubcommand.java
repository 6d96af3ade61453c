package org.quorate.cli.pvecm;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.QdeviceSetup;
import org.quorate.management.conf.NodeAdditionPlanner;

/** Lists the commands of {@code pvecm} with their parameters (spec 70 §1.2), and parses their arguments (spec 70 §1.1). */
public enum PvecmSubcommand {
    ADD("add", joining(ParameterSchema.ofNode(0))),
    ADDNODE("addnode", NodeAdditionPlanner.PARAMETERS),
    APIVER("apiver", ParameterSchema.NONE),
    CREATE("create", ClusterCreation.PARAMETERS),
    DELNODE("delnode", ParameterSchema.NONE.required("node", ParameterFormat.NODE)),
    EXPECTED(
            "expected",
            ParameterSchema.NONE
                    .required("expected", ParameterFormat.atLeast(1))
                    .flag("others-are-off")),
    HELP("help", ParameterSchema.NONE.flag("verbose")),
    KEYGEN("keygen", ParameterSchema.NONE.required("filename", ParameterFormat.TEXT)),
    MTUNNEL(
            "mtunnel",
            ParameterSchema.NONE
                    .flag("get_migration_ip")
                    .flag("run-command")
                    .optional("migration_network", ParameterFormat.CIDR)),
    NODES("nodes", ParameterSchema.NONE.flag("json")),
    QDEVICE_REMOVE("qdevice remove", ParameterSchema.NONE.flag("others-are-off")),
    QDEVICE_SETUP("qdevice setup", QdeviceSetup.PARAMETERS),
    STATUS("status", ParameterSchema.NONE.flag("json")),
    UPDATECERTS("updatecerts", CertificateUpdate.PARAMETERS),

    // Proxmox VE does not have the commands from here on.
    ADDRESS_ADD("address add", LinkChange.PARAMETERS),
    ADDRESS_CHANGE("address change", LinkChange.PARAMETERS),
    ADDRESS_REMOVE("address remove", LinkChange.PARAMETERS),
    API("api", ParameterSchema.NONE.required("method", ParameterFormat.TEXT).required("path", ParameterFormat.TEXT)),
    CATCHUP("catchup", ParameterSchema.NONE),
    INVITE("invite", ParameterSchema.NONE.optional("minutes", ParameterFormat.integer(1, 7 * 24 * 60))),
    LEAVE("leave", ParameterSchema.NONE.flag("yes")),
    QDEVICE_STATUS("qdevice status", ParameterSchema.NONE.flag("verbose")),
    RENAME("rename", ParameterSchema.NONE.required("name", ParameterFormat.NODE)),
    REPLACE("replace", joining(ParameterSchema.NONE)),
    ROTATE_AUTHKEY("rotate authkey", ParameterSchema.NONE),
    ROTATE_CA("rotate ca", ParameterSchema.NONE);

    /** The options that Quorate has added to Proxmox's commands. They must not make an abbreviation ambiguous. */
    private static final Set<String> OWN_OPTIONS = Set.of("classic", "invite", "json", "others-are-off");

    /** Holds a parsed command line; {@code rest} has the arguments after the required ones. */
    record Call(ValidatedParameters given, List<String> rest) {}

    private final String words;
    private final ParameterSchema parameterSchema;

    PvecmSubcommand(String words, ParameterSchema parameterSchema) {
        this.words = words;
        this.parameterSchema = parameterSchema.flag("classic");
    }

    private static ParameterSchema joining(ParameterSchema node) {
        return node.required("hostname", ParameterFormat.ADDRESS)
                .optional("fingerprint", ParameterFormat.FINGERPRINT)
                .optional("invite", ParameterFormat.TEXT)
                .flag("force")
                .flag("use_ssh");
    }

    public String words() {
        return words;
    }

    /** Returns the names of the optional parameters. */
    public List<String> options() {
        return parameterSchema.formats().keySet().stream()
                .filter(name -> !parameterSchema.required().contains(name))
                .toList();
    }

    /**
     * Returns the command that a command line begins with. Each word may be abbreviated. Proxmox's commands are tried first, so that what
     * is enough there is enough here.
     */
    static Optional<PvecmSubcommand> of(List<String> line) {
        List<PvecmSubcommand> meant = List.of(values());
        for (int position = 0; position < line.size() && !meant.isEmpty(); position++) {
            meant = withWord(meant, position, line.get(position));
            if (meant.size() == 1 && meant.getFirst().word(position + 1).isEmpty()) {
                return Optional.of(meant.getFirst());
            }
        }
        return Optional.empty();
    }

    /** Returns the commands whose word at a position is the one that was meant, or none if that is ambiguous. */
    private static List<PvecmSubcommand> withWord(List<PvecmSubcommand> commands, int position, String typed) {
        List<Predicate<PvecmSubcommand>> readings = List.of(
                verb -> verb.word(position).equals(typed),
                verb -> verb.compareTo(UPDATECERTS) <= 0 && verb.word(position).startsWith(typed),
                verb -> verb.word(position).startsWith(typed));
        for (Predicate<PvecmSubcommand> reading : readings) {
            List<String> words = commands.stream()
                    .filter(reading)
                    .map(verb -> verb.word(position))
                    .distinct()
                    .toList();
            if (!words.isEmpty()) {
                return commands.stream()
                        .filter(verb -> !typed.isEmpty() && words.equals(List.of(verb.word(position))))
                        .toList();
            }
        }
        return List.of();
    }

    private String word(int position) {
        String[] all = words.split(" ");
        return position < all.length ? all[position] : "";
    }

    /** Parses a command line that begins with this command's name. */
    Call read(List<String> line, OperatorConsole operator) throws OperationException {
        Deque<String> open = new ArrayDeque<>(line.subList(words.split(" ").length, line.size()));
        Map<String, String> values = new HashMap<>();
        List<String> plain = new ArrayList<>();
        while (!open.isEmpty()) {
            String word = open.remove();
            if (word.equals("--")) {
                plain.addAll(open);
                open.clear();
            } else if (word.matches("(?s)--?[a-zA-Z].*")) {
                readOption(word.replaceFirst("--?", "").split("=", 2), open, values, operator);
            } else {
                plain.add(word);
            }
        }
        // A join token contains the host.
        List<String> required = plain.isEmpty() && values.containsKey("invite") && !values.containsKey("use_ssh")
                ? List.of()
                : parameterSchema.required();
        boolean needsRest = this == ADDRESS_ADD || this == ADDRESS_CHANGE;
        if (plain.size() < required.size() + (needsRest ? 1 : 0)) {
            throw new OperationException(OperationException.Kind.PARAMETER, "not enough arguments");
        }
        required.forEach(name -> values.put(name, plain.removeFirst()));
        if (!plain.isEmpty() && !needsRest && this != HELP && this != MTUNNEL) {
            throw new OperationException(OperationException.Kind.PARAMETER, "too many arguments");
        }
        return new Call(new ParameterSchema(parameterSchema.formats(), required).check(values), plain);
    }

    private void readOption(String[] parts, Deque<String> open, Map<String, String> values, OperatorConsole operator)
            throws OperationException {
        // A unique prefix of an option is accepted, because guides use 'updatecerts -f'.
        List<String> meant = options().contains(parts[0])
                ? List.of(parts[0])
                : options().stream().filter(name -> name.startsWith(parts[0])).toList();
        if (meant.stream().filter(name -> !OWN_OPTIONS.contains(name)).count() == 1) {
            meant = meant.stream().filter(name -> !OWN_OPTIONS.contains(name)).toList();
        }
        if (meant.size() != 1) {
            operator.warn(
                    meant.isEmpty()
                            ? "Unknown option: " + parts[0]
                            : "Option " + parts[0] + " is ambiguous (" + String.join(", ", meant) + ')');
            throw new OperationException(OperationException.Kind.PARAMETER, "unable to parse option");
        }
        String name = meant.getFirst();
        if (parts.length == 2) {
            values.put(name, parts[1]);
        } else if (ParameterFormat.FLAG.equals(parameterSchema.formats().get(name))) {
            // In 'expected --others-are-off 1', the 1 is the number of votes and not the value of the flag.
            boolean hasValue =
                    this != EXPECTED && !open.isEmpty() && ParameterFormat.FLAG.validate(name, open.element()) == null;
            values.put(name, hasValue ? open.remove() : "1");
        } else if (open.isEmpty()) {
            operator.warn("Option " + name + " requires an argument");
            throw new OperationException(OperationException.Kind.PARAMETER, "unable to parse option");
        } else {
            values.put(name, open.remove());
        }
    }
}
