package org.quorate.management.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.host.Hmac;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.DatacenterSetting;
import org.quorate.management.host.Durability;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/** Creates, removes and verifies API tokens. They are stored as Proxmox VE stores them, so each accepts the tokens of the other. */
public final class ApiTokens {
    /** Each line has the id of a token and its secret. */
    private static final Path SECRETS = EtcPve.PRIVATE.resolve("token.cfg");

    public static final ParameterSchema OF_USER = ParameterSchema.NONE.required(
            "userid", pattern("[^\\s:/!,;@\\p{Cc}]{1,64}@[A-Za-z][\\w.-]{1,31}", "USER@REALM"));

    public static final ParameterSchema OF_TOKEN = OF_USER.required(
            "tokenid", pattern("[A-Za-z][\\w.-]{1,63}", "a letter, and then 1 to 63 of A-Z a-z 0-9 . _ -"));

    public static final ParameterSchema CREATION = OF_TOKEN.flag("privsep")
            .optional("role", ParameterFormat.oneOf(List.of(UserConfig.AUDITOR, UserConfig.HA_OPERATOR)))
            .optional("expire", ParameterFormat.integer(0, 99_999_999_999L))
            .optional("comment", ParameterFormat.TEXT.upTo(1024));

    /** The last two properties concern changes of a token, which Quorate does not make. */
    private static final DatacenterSetting POLICY = new DatacenterSetting(
            "token-policy",
            ParameterSchema.NONE
                    .optional("max-lifetime", ParameterFormat.integer(1, 99_999_999_999L))
                    .flag("default-to-max-lifetime")
                    .flag("require-expiry")
                    .flag("require-privilege-separation")
                    .flag("disallow-expiry-extension")
                    .flag("allow-extension-on-regenerate"));

    private final ManagedHost managedHost;
    private final FileAccess files;

    public ApiTokens(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    private static ParameterFormat pattern(String regex, String expected) {
        return (_, value) -> value.matches(regex) ? null : "invalid format - expected " + expected;
    }

    /** The tokens and users at one time. It keeps working while /etc/pve does not. */
    public static final class Verifier {
        private final String secrets;
        private final UserConfig users;

        private Verifier(String secrets, UserConfig users) {
            this.secrets = secrets;
            this.users = users;
        }

        /**
         * Returns whether a token exists, is active and has this secret.
         *
         * @param id {@code USER@REALM!TOKEN}
         */
        public boolean isValid(String id, String secret, Instant now) {
            return id.contains("!")
                    && !secret.isEmpty()
                    && secrets.lines()
                            .map(line -> line.strip().split("\\s+"))
                            .anyMatch(words ->
                                    words.length == 2 && words[0].equals(id) && Hmac.areEqual(secret, words[1]))
                    && users.isActive(id, now);
        }

        /** Returns whether a user or a token is active and may read everything. */
        public boolean mayAudit(String id, Instant now) {
            return users.isActive(id, now) && users.mayAudit(id);
        }

        public boolean mayChangeHa(String id) {
            return users.mayChangeHa(id);
        }
    }

    public Verifier verifier() throws IOException {
        return new Verifier(files.text(SECRETS), UserConfig.read(files));
    }

    /** Lists the tokens of a user, without their secrets. */
    public JsonNode list(ValidatedParameters parameters) throws IOException {
        String prefix = parameters.text("userid") + '!';
        ArrayNode tokens = ApiJson.MAPPER.createArrayNode();
        UserConfig users = UserConfig.read(files);
        users.entries("token").stream()
                .filter(token -> token.field(1).startsWith(prefix))
                .forEach(token -> tokens.add(
                        info(users, token).put("tokenid", token.field(1).substring(prefix.length()))));
        return tokens;
    }

    public JsonNode show(ValidatedParameters parameters) throws IOException {
        UserConfig users = UserConfig.read(files);
        return info(users, users.find("token", id(parameters)).orElseThrow(() -> unknown(parameters)));
    }

    private static ObjectNode info(UserConfig users, UserConfig.Entry token) {
        ObjectNode info = ApiJson.object()
                .put("expire", token.number(2))
                .put("privsep", token.field(3).equals("0") ? 0 : 1);
        if (users.mayChangeHa(token.field(1))) {
            info.put("role", UserConfig.HA_OPERATOR);
        }
        return token.field(4).isEmpty() ? info : info.put("comment", token.text(4));
    }

    private static String id(ValidatedParameters parameters) {
        return parameters.text("userid") + '!' + parameters.text("tokenid");
    }

    private static OperationException unknown(ValidatedParameters parameters) {
        return new OperationException(
                "no such token '" + parameters.text("tokenid") + "' for user '" + parameters.text("userid") + "'");
    }

    /**
     * Creates a token with the role {@code PVEAuditor} on everything and with the requested role, and returns its secret.
     * That is never shown again, so a failed sync only adds the member {@code warning} to the answer.
     */
    public JsonNode create(ValidatedParameters parameters, OperatorConsole log) throws IOException {
        String id = id(parameters);
        String user = parameters.text("userid");
        boolean isSeparated = !parameters.has("privsep") || parameters.isOn("privsep");
        boolean changesHa = parameters.text("role").equals(UserConfig.HA_OPERATOR);
        if (parameters.has("role") && !isSeparated) {
            throw invalid("role", "a token with privsep 0 has no role of its own; leave out one of the two");
        }
        String token = "token:%s:%d:%d:%s:"
                .formatted(
                        id,
                        expiryUnderPolicy(parameters, isSeparated),
                        isSeparated ? 1 : 0,
                        PercentEncoding.encode(parameters.text("comment")));
        ByteBuffer random = ByteBuffer.wrap(Secrets.random(managedHost.random(), 16));
        // The masks set the version (4) and the variant of RFC 9562.
        String secret =
                new UUID((random.getLong() & ~0xf000L) | 0x4000L, (random.getLong() >>> 2) | Long.MIN_VALUE).toString();
        UserConfig changed;
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, log);
                ClusterWideLock _ = lock(log)) {
            UserConfig users = UserConfig.read(files);
            if (users.find("token", id).isPresent()) {
                throw invalid("tokenid", "Token already exists.");
            }
            List<String> lines = new ArrayList<>(without(id));
            if (users.find("user", user).isEmpty()) {
                if (!user.equals(LoginTickets.ROOT)) {
                    throw new OperationException("no such user ('" + user + "')");
                }
                lines.addFirst("user:" + user + ":1:0::::::");
            }
            lines.add(token);
            if (changesHa && users.find("role", UserConfig.HA_OPERATOR).isEmpty()) {
                lines.add("role:" + UserConfig.HA_OPERATOR + ':' + UserConfig.HA_PRIVILEGE + ':');
            }
            if (isSeparated) {
                lines.add("acl:1:/:" + id + ':' + UserConfig.AUDITOR + (changesHa ? ',' + UserConfig.HA_OPERATOR : "")
                        + ':');
            }
            changed = new UserConfig(String.join("\n", lines));
            if (changesHa && !changed.mayChangeHa(id)) {
                throw invalid(
                        "role",
                        "the token could not change HA; its user must be root@pam or have this role on /,"
                                + " and the role needs the privilege " + UserConfig.HA_PRIVILEGE);
            }
            // A secret without a line in user.cfg is useless, so an interruption between the two leaves no token.
            write(
                    SECRETS,
                    Stream.concat(secretsWithout(id).stream(), Stream.of(id + ' ' + secret))
                            .toList());
            write(UserConfig.FILE, lines);
        }
        managedHost.logToCluster("created the API token " + id, log);
        ObjectNode answer = ApiJson.object().put("full-tokenid", id).put("value", secret);
        Durability.BEST_EFFORT.ensure(managedHost.pmxcfs(), warning -> {
            log.warn(warning);
            answer.put("warning", warning);
        });
        return answer.set("info", info(changed, UserConfig.entry(token)));
    }

    /** Returns the expiry time of a new token, or 0 for none. It throws if the cluster's policy forbids the token. */
    private long expiryUnderPolicy(ValidatedParameters token, boolean isSeparated) throws IOException {
        // Without the mount, the policy would seem to be absent.
        managedHost.etcPve().requireMount();
        ValidatedParameters policy = POLICY.read(files);
        String demands = "'token-policy' in datacenter.cfg requires ";
        if (policy.isOn("require-privilege-separation") && !isSeparated) {
            throw invalid("privsep", demands + "privilege separation");
        }
        long expiry = token.longNumber("expire", 0);
        if (policy.has("max-lifetime")) {
            long latest = managedHost.time().instant().getEpochSecond() + policy.longNumber("max-lifetime", 0);
            expiry = token.longNumber("expire", policy.isOn("default-to-max-lifetime") ? latest : 0);
            if (expiry == 0 || expiry > latest) {
                throw invalid(
                        "expire",
                        demands + "an expiry within " + policy.text("max-lifetime") + " s, such as " + latest);
            }
        }
        if (expiry == 0 && policy.isOn("require-expiry")) {
            throw invalid("expire", demands + "an expiry, in seconds since 1970");
        }
        return expiry;
    }

    private static OperationException invalid(String parameter, String reason) {
        return new OperationException(
                OperationException.Kind.PARAMETER, "Parameter verification failed.", Map.of(parameter, reason));
    }

    public void remove(ValidatedParameters parameters, OperatorConsole log) throws IOException {
        String id = id(parameters);
        try (FileAccess.Lock _ = LocalOperationLock.take(managedHost, log);
                ClusterWideLock _ = lock(log)) {
            if (UserConfig.read(files).find("token", id).isEmpty()) {
                throw unknown(parameters);
            }
            write(SECRETS, secretsWithout(id));
            write(UserConfig.FILE, without(id));
        }
        managedHost.logToCluster("removed the API token " + id, log);
    }

    private ClusterWideLock lock(OperatorConsole log) throws IOException {
        return ClusterWideLock.take(managedHost, "file-user_cfg", log);
    }

    private List<String> secretsWithout(String id) throws IOException {
        return files.text(SECRETS)
                .lines()
                .filter(line -> !line.strip().split("\\s+")[0].equals(id))
                .toList();
    }

    /** Returns the lines of user.cfg without a token and its permissions. All other lines stay as they are. */
    private List<String> without(String id) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : files.text(UserConfig.FILE).lines().toList()) {
            UserConfig.Entry entry = UserConfig.entry(line);
            if (entry.field(0).equals("acl") && entry.items(3).contains(id)) {
                List<String> fields = new ArrayList<>(entry.fields());
                fields.set(
                        3,
                        entry.items(3).stream()
                                .filter(other -> !other.equals(id))
                                .collect(Collectors.joining(",")));
                if (!fields.get(3).isEmpty()) {
                    lines.add(String.join(":", fields));
                }
            } else if (!entry.field(0).equals("token") || !entry.field(1).equals(id)) {
                lines.add(line);
            }
        }
        return lines;
    }

    private void write(Path file, List<String> lines) throws IOException {
        managedHost.etcPve().write(file, lines.stream().map(line -> line + '\n').collect(Collectors.joining()));
    }
}
