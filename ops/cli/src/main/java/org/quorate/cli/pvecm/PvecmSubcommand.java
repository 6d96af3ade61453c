package org.quorate.cli.pvecm;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cli.command.ProxmoxSyntax;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.ClusterCreation;
import org.quorate.management.change.LinkChange;
import org.quorate.management.change.OffMarks;
import org.quorate.management.change.QdeviceSetup;
import org.quorate.management.conf.NodeAdditionPlanner;

/** Lists the commands of {@code pvecm} with their parameters (spec 70 §1.2), and parses their arguments (spec 70 §1.1). */
public enum PvecmSubcommand implements ProxmoxSyntax.Command {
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

    // Proxmox VE 9.2 does not have the commands from here on, so they must not make its abbreviations ambiguous.
    ADDRESS_ADD("address add", LinkChange.PARAMETERS),
    ADDRESS_CHANGE("address change", LinkChange.PARAMETERS),
    ADDRESS_REMOVE("address remove", LinkChange.PARAMETERS),
    ADDRESS_RENUMBER("address renumber", ParameterSchema.NONE),
    API("api", ParameterSchema.NONE.required("method", ParameterFormat.TEXT).required("path", ParameterFormat.TEXT)),
    CA_ROTATE("ca rotate", ParameterSchema.NONE),
    CATCHUP("catchup", ParameterSchema.NONE),
    INVITE("invite", ParameterSchema.NONE.optional("minutes", ParameterFormat.integer(1, 7 * 24 * 60))),
    LEAVE("leave", ParameterSchema.NONE.flag("yes")),
    MARK_OFF("mark-off", OffMarks.PARAMETERS),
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

    @Override
    public String words() {
        return words;
    }

    @Override
    public boolean isProxmox() {
        return compareTo(UPDATECERTS) <= 0;
    }

    /** Returns the names of the optional parameters. */
    public List<String> options() {
        return parameterSchema.formats().keySet().stream()
                .filter(name -> !parameterSchema.required().contains(name))
                .toList();
    }

    /** Returns the command that a command line begins with. Each word may be abbreviated. */
    static Optional<PvecmSubcommand> of(List<String> line) {
        return ProxmoxSyntax.select(List.of(values()), line);
    }

    /** Parses a command line that begins with this command's name. */
    Call read(List<String> line, OperatorConsole operator) throws OperationException {
        // In 'expected --others-are-off 1', the 1 is the number of votes and not the value of the flag.
        ProxmoxSyntax.Arguments arguments = new ProxmoxSyntax(
                        options(), parameterSchema.formats(), OWN_OPTIONS, _ -> this != EXPECTED)
                .read(this, line, operator);
        Map<String, String> values = arguments.values();
        List<String> plain = arguments.plain();
        // A join token contains the host.
        List<String> required = plain.isEmpty() && values.containsKey("invite") && !values.containsKey("use_ssh")
                ? List.of()
                : parameterSchema.required();
        boolean needsRest = this == ADDRESS_ADD || this == ADDRESS_CHANGE || this == ADDRESS_RENUMBER;
        if (plain.size() < required.size() + (needsRest ? 1 : 0)) {
            throw new OperationException(OperationException.Kind.PARAMETER, "not enough arguments");
        }
        required.forEach(name -> values.put(name, plain.removeFirst()));
        if (!plain.isEmpty() && !needsRest && this != HELP && this != MTUNNEL) {
            throw new OperationException(OperationException.Kind.PARAMETER, "too many arguments");
        }
        return new Call(new ParameterSchema(parameterSchema.formats(), required).check(values), plain);
    }
}
