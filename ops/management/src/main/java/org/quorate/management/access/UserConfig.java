package org.quorate.management.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.management.conf.PercentEncoding;
import org.quorate.management.conf.SectionConfig;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/**
 * The content of {@code /etc/pve/user.cfg}. Each line has a kind, such as {@code user} or {@code acl}, and fields that end with a colon.
 * Besides root's, Quorate knows only two rights: reading everything, and changing HA. It grants them only where Proxmox VE would too.
 */
public final class UserConfig {
    public static final Path FILE = EtcPve.ROOT.resolve("user.cfg");

    /** The role that may read everything and change nothing. */
    public static final String AUDITOR = "PVEAuditor";

    /** The role that may change HA. Proxmox VE reserves the names that begin with PVE. */
    public static final String HA_OPERATOR = "QuorateHA";

    /** The privilege that pveproxy demands for a change of HA. */
    static final String HA_PRIVILEGE = "Sys.Console";

    private static final Set<String> READING_ROLES = Set.of(AUDITOR, "PVEAdmin", "Administrator");

    /** One line. Its kind is field 0, and a missing field is empty. */
    public record Entry(List<String> fields) {
        public String field(int index) {
            return index < fields.size() ? fields.get(index) : "";
        }

        /** Returns the items of a field that is a list. */
        public List<String> items(int index) {
            return Stream.of(field(index).split("[,;\\s]+"))
                    .filter(item -> !item.isEmpty())
                    .toList();
        }

        /** Returns a field that is free text. */
        public String text(int index) {
            return PercentEncoding.decode(field(index));
        }

        /** Returns a field that is a number. Anything else counts as 1, which is an expiry time in the past. */
        public long number(int index) {
            return field(index).isEmpty() ? 0 : field(index).matches("[0-9]{1,18}") ? Long.parseLong(field(index)) : 1;
        }
    }

    private final List<Entry> entries;

    public UserConfig(String text) {
        entries = text.lines().map(UserConfig::entry).toList();
    }

    public static UserConfig read(FileAccess files) throws IOException {
        return new UserConfig(files.text(FILE));
    }

    static Entry entry(String line) {
        return new Entry(Stream.of(line.split(":", -1)).map(String::strip).toList());
    }

    public List<Entry> entries(String kind) {
        return entries.stream().filter(entry -> entry.field(0).equals(kind)).toList();
    }

    public Optional<Entry> find(String kind, String id) {
        return entries(kind).stream().filter(entry -> entry.field(1).equals(id)).findFirst();
    }

    /**
     * Returns whether a user or a token exists, is enabled and has not expired. Root exists even without a line.
     *
     * @param id {@code USER@REALM} or {@code USER@REALM!TOKEN}
     */
    public boolean isActive(String id, Instant now) {
        String user = userOf(id);
        boolean isUserActive = find("user", user)
                .map(entry -> entry.field(2).equals("1") && isUnexpired(entry.number(3), now))
                .orElse(user.equals(LoginTickets.ROOT));
        return isUserActive
                && (user.equals(id)
                        || find("token", id)
                                .filter(token -> isUnexpired(token.number(2), now))
                                .isPresent());
    }

    private static String userOf(String id) {
        return id.split("!", 2)[0];
    }

    private static boolean isUnexpired(long expiry, Instant now) {
        return expiry == 0 || now.getEpochSecond() < expiry;
    }

    /** Returns whether an active user or token may read everything. A token needs the right of its user, and with privsep its own. */
    public boolean mayAudit(String id) {
        String user = userOf(id);
        Set<String> userAndGroups = new HashSet<>(groupsOf(user));
        userAndGroups.add(user);
        return (user.equals(LoginTickets.ROOT) || isGranted(userAndGroups))
                && (sharesRights(id) || isGranted(Set.of(id)));
    }

    /**
     * Returns whether an active user or token has the role that changes HA. No other role counts, and root's own rights
     * do not pass to a token, because earlier releases promised that such tokens can only read.
     */
    public boolean mayChangeHa(String id) {
        String user = userOf(id);
        return find("role", HA_OPERATOR)
                        .filter(role -> role.items(2).contains(HA_PRIVILEGE))
                        .isPresent()
                && (user.equals(LoginTickets.ROOT) || hasHaRole(user))
                && hasHaRole(sharesRights(id) ? user : id);
    }

    /** As in Proxmox VE, the roles of a user replace those of the user's groups. */
    private boolean hasHaRole(String id) {
        List<String> own = rolesOnRoot(Set.of(id));
        List<String> roles = own.isEmpty() ? rolesOnRoot(groupsOf(id)) : own;
        return roles.contains(HA_OPERATOR) && !roles.contains("NoAccess");
    }

    private List<String> rolesOnRoot(Set<String> subjects) {
        return entries("acl").stream()
                .filter(acl -> acl.field(2).equals("/") && !Collections.disjoint(acl.items(3), subjects))
                .flatMap(acl -> acl.items(4).stream())
                .toList();
    }

    private Set<String> groupsOf(String user) {
        return entries("group").stream()
                .filter(group -> group.items(2).contains(user))
                .map(group -> '@' + group.field(1))
                .collect(Collectors.toSet());
    }

    private boolean sharesRights(String id) {
        return userOf(id).equals(id)
                || find("token", id).filter(token -> token.field(3).equals("0")).isPresent();
    }

    /** An entry for a deeper path replaces the inherited one in Proxmox VE, so a single entry that does not allow reading spoils it. */
    private boolean isGranted(Set<String> subjects) {
        Map<List<String>, List<Entry>> byPathAndSubject = new HashMap<>();
        for (Entry acl : entries("acl")) {
            acl.items(3).stream()
                    .filter(subjects::contains)
                    .forEach(subject -> byPathAndSubject
                            .computeIfAbsent(List.of(acl.field(2), subject), _ -> new ArrayList<>())
                            .add(acl));
        }
        return byPathAndSubject.keySet().stream().anyMatch(key -> key.getFirst().equals("/"))
                && byPathAndSubject.values().stream().allMatch(UserConfig::allowReading);
    }

    private static boolean allowReading(List<Entry> acls) {
        return acls.stream().noneMatch(acl -> acl.items(4).contains("NoAccess"))
                && acls.stream()
                        .anyMatch(acl -> acl.field(1).equals("1")
                                && acl.items(4).stream().anyMatch(READING_ROLES::contains));
    }

    /**
     * Returns why root's password alone must not be enough for a login. A ticket of Quorate is valid for pveproxy, so it would bypass
     * the second factor.
     */
    public static Optional<String> objectionToRootPassword(FileAccess files, Instant now) throws IOException {
        UserConfig users = read(files);
        if (!users.isActive(LoginTickets.ROOT, now)) {
            return Optional.of("root@pam is disabled or has expired in " + FILE);
        }
        boolean hasSecondFactor = users.find("user", LoginTickets.ROOT)
                        .filter(root -> !root.field(8).isEmpty())
                        .isPresent()
                || hasFactorOfRoot(files.text(EtcPve.PRIVATE.resolve("tfa.cfg")))
                || SectionConfig.parse(files.text(EtcPve.ROOT.resolve("domains.cfg"))).stream()
                        .anyMatch(realm ->
                                realm.id().equals("pam") && realm.properties().containsKey("tfa"));
        return hasSecondFactor
                ? Optional.of("root@pam has a second factor, which only pveproxy can check")
                : Optional.empty();
    }

    /** The file is JSON, and had one line for each user in old releases. */
    private static boolean hasFactorOfRoot(String tfa) {
        JsonNode json = ApiJson.parse(tfa.getBytes(UTF_8));
        return json.isObject()
                ? json.path("users").path(LoginTickets.ROOT).valueStream().anyMatch(factors -> !factors.isEmpty())
                : tfa.contains(LoginTickets.ROOT);
    }
}
