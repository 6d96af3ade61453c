package org.quorate.cli.pvecm;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.change.CertificateUpdate;
import org.quorate.management.change.Creation;
import org.quorate.management.change.DeviceSetup;
import org.quorate.management.change.LinkChange;
import org.quorate.management.conf.NodeAddition;

/** Lists the commands of {@code pvecm} with their parameters (spec 70 §1.2), and parses their arguments (spec 70 §1.1). */
public enum Verb {
    ADD("add", joining(Signature.ofNode(0))),
    ADDNODE("addnode", NodeAddition.PARAMETERS),
    APIVER("apiver", Signature.NONE),
    CREATE("create", Creation.PARAMETERS),
    DELNODE("delnode", Signature.NONE.required("node", ValueFormat.NODE)),
    EXPECTED(
            "expected",
            Signature.NONE.required("expected", ValueFormat.atLeast(1)).flag("others-are-off")),
    HELP("help", Signature.NONE.flag("verbose")),
    KEYGEN("keygen", Signature.NONE.required("filename", ValueFormat.TEXT)),
    MTUNNEL(
            "mtunnel",
            Signature.NONE
                    .flag("get_migration_ip")
                    .flag("run-command")
                    .optional("migration_network", ValueFormat.CIDR)),
    NODES("nodes", Signature.NONE.flag("json")),
    QDEVICE_REMOVE("qdevice remove", Signature.NONE.flag("others-are-off")),
    QDEVICE_SETUP("qdevice setup", DeviceSetup.PARAMETERS),
    STATUS("status", Signature.NONE.flag("json")),
    UPDATECERTS("updatecerts", CertificateUpdate.PARAMETERS),

    ADDRESS_ADD("address add", LinkChange.PARAMETERS),
    ADDRESS_CHANGE("address change", LinkChange.PARAMETERS),
    ADDRESS_REMOVE("address remove", LinkChange.PARAMETERS),
    API("api", Signature.NONE.required("method", ValueFormat.TEXT).required("path", ValueFormat.TEXT)),
    CATCHUP("catchup", Signature.NONE),
    INVITE("invite", Signature.NONE.optional("minutes", ValueFormat.integer(1, 7 * 24 * 60))),
    LEAVE("leave", Signature.NONE.flag("yes")),
    QDEVICE_STATUS("qdevice status", Signature.NONE.flag("verbose")),
    RENAME("rename", Signature.NONE.required("name", ValueFormat.NODE)),
    REPLACE("replace", joining(Signature.NONE)),
    ROTATE_AUTHKEY("rotate authkey", Signature.NONE),
    ROTATE_CA("rotate ca", Signature.NONE);

    /** Holds a parsed command line; {@code rest} has the arguments after the required ones. */
    record Call(Given given, List<String> rest) {}

    private final String words;
    private final Signature signature;

    Verb(String words, Signature signature) {
        this.words = words;
        this.signature = signature.flag("classic");
    }

    private static Signature joining(Signature node) {
        return node.required("hostname", ValueFormat.ADDRESS)
                .optional("fingerprint", ValueFormat.FINGERPRINT)
                .optional("invite", ValueFormat.TEXT)
                .flag("force")
                .flag("use_ssh");
    }

    public String words() {
        return words;
    }

    /** Returns the names of the optional parameters. */
    public List<String> options() {
        return signature.formats().keySet().stream()
                .filter(name -> !signature.required().contains(name))
                .toList();
    }

    /** Returns the command that a command line begins with. */
    static Optional<Verb> of(List<String> line) {
        return Stream.of(values())
                .filter(verb -> Collections.indexOfSubList(line, List.of(verb.words.split(" "))) == 0)
                .findFirst();
    }

    /** Parses a command line that begins with this command's name. */
    Call read(List<String> line, Operator operator) throws Refusal {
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
                : signature.required();
        boolean needsRest = this == ADDRESS_ADD || this == ADDRESS_CHANGE;
        if (plain.size() < required.size() + (needsRest ? 1 : 0)) {
            throw new Refusal(Refusal.Kind.PARAMETER, "not enough arguments");
        }
        required.forEach(name -> values.put(name, plain.removeFirst()));
        if (!plain.isEmpty() && !needsRest && this != HELP && this != MTUNNEL) {
            throw new Refusal(Refusal.Kind.PARAMETER, "too many arguments");
        }
        return new Call(new Signature(signature.formats(), required).check(values), plain);
    }

    private void readOption(String[] parts, Deque<String> open, Map<String, String> values, Operator operator)
            throws Refusal {
        // A unique prefix of an option is accepted, because guides use 'updatecerts -f'.
        List<String> meant = options().contains(parts[0])
                ? List.of(parts[0])
                : options().stream().filter(name -> name.startsWith(parts[0])).toList();
        if (meant.size() != 1) {
            operator.warn(
                    meant.isEmpty()
                            ? "Unknown option: " + parts[0]
                            : "Option " + parts[0] + " is ambiguous (" + String.join(", ", meant) + ')');
            throw new Refusal(Refusal.Kind.PARAMETER, "unable to parse option");
        }
        String name = meant.getFirst();
        if (parts.length == 2) {
            values.put(name, parts[1]);
        } else if (ValueFormat.FLAG.equals(signature.formats().get(name))) {
            // In 'expected --others-are-off 1', the 1 is the number of votes and not the value of the flag.
            boolean hasValue =
                    this != EXPECTED && !open.isEmpty() && ValueFormat.FLAG.objection(name, open.element()) == null;
            values.put(name, hasValue ? open.remove() : "1");
        } else if (open.isEmpty()) {
            operator.warn("Option " + name + " requires an argument");
            throw new Refusal(Refusal.Kind.PARAMETER, "unable to parse option");
        } else {
            values.put(name, open.remove());
        }
    }
}
