package org.quorate.ha.daemons.guest;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.quorate.ha.PveManagerVersion;

/**
 * Predicts the refusal of Proxmox VE to move a guest with an identity to a node that would lose it (spec 75 §11.2).
 *
 * @param versions returns the version of pve-manager that a node has announced
 */
record GuestIdentity(String node, Function<String, Optional<String>> versions) {
    private static final String FIRST_VERSION = "9.2.33";

    /** The first identity or section. Snapshots have a {@code meta} of their own. */
    private static final Pattern IDENTITY = Pattern.compile("^(?:(meta:\\h*(?:.*,)?uid=)|\\[)", Pattern.MULTILINE);

    /** A section with content that a stop applies or removes. That writes the file, which gives the guest an identity. */
    private static final Pattern ENDED_BY_STOP = Pattern.compile(
            "^\\[(?:PENDING|pve:pending|special:fleecing)]\\s*+[^\\[]", Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);

    /** Returns why the guest with this file cannot move to the target, if the move begins with a stop or without one. */
    Optional<String> refusal(String file, String target, boolean stops) {
        boolean hasIdentity = IDENTITY.matcher(file).results().limit(1).anyMatch(found -> found.group(1) != null);
        if (!hasIdentity && !(stops && ENDED_BY_STOP.matcher(file).find())) {
            return Optional.empty();
        }
        // An older node neither gives identities nor checks them. Until this node has announced its version,
        // an identity shows that it is new.
        boolean isChecked = versions.apply(node).map(version -> !isOld(version)).orElse(hasIdentity);
        return versions.apply(target)
                .filter(version -> isChecked && isOld(version))
                .map(version ->
                        "node '" + target + "' runs Proxmox VE " + version + ", keeping the guest identity requires "
                                + FIRST_VERSION + " or newer - upgrade the node first");
    }

    private static boolean isOld(String version) {
        return PveManagerVersion.isBelow(version, FIRST_VERSION);
    }
}
