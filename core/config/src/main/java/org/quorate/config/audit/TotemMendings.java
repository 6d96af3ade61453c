package org.quorate.config.audit;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.key.Key;
import org.quorate.config.key.Keys;
import org.quorate.config.key.TotemKeys;

/** Refusals about the section {@code totem}: transport, crypto, links, timeouts. */
final class TotemMendings {
    private static final String INTERFACE = "totem.interface.";

    /** Those from which other timeouts are derived, the nearest first. */
    private static final List<Key> SOURCES = List.of(
            TotemKeys.TOKEN_RETRANSMIT_MS,
            TotemKeys.RETRANSMITS_BEFORE_LOSS,
            TotemKeys.JOIN_MS,
            TotemKeys.TOKEN_MS,
            TotemKeys.TOKEN_COEFFICIENT_MS);

    static final List<Mending> ALL = List.of(
            Mending.rejecting(
                    "Invalid transport type",
                    "totem.transport",
                    "Write knet, udpu or udp; only knet has several links and encryption"),
            Mending.rejecting(
                    "totem.link_mode is too long|The Knet link mode .* is invalid",
                    "totem.link_mode",
                    "Write passive, active or rr"),
            Mending.of("can only parse version 2", (draft, _) -> {
                draft.error(
                        "totem.version",
                        "The section totem has no 'version: 2'",
                        "Write that line; it is the version of the format, and config_version that of the content");
                draft.map().set("totem.version", CmapValue.u32(2));
            }),
            Mending.of("crypto_cipher requires crypto_hash.*", (draft, found) -> {
                draft.error(
                        draft.has("totem.crypto_hash") ? "totem.crypto_hash" : "totem.crypto_cipher",
                        found.group(),
                        "Write 'crypto_hash: sha256'");
                draft.set("totem.crypto_hash", "sha256");
            }),
            Mending.of("^key is too (short|long)", (draft, found) -> {
                draft.error(
                        "totem.key",
                        found.group(),
                        "Give it 127 characters or more; better remove the line, and make a key file with 'quorate keygen'");
                draft.set("totem.key", "k".repeat(128));
            }),
            Mending.of("crypto_cipher & crypto_hash are only valid for the Knet transport", (draft, found) -> {
                List<String> keys = Stream.of("totem.crypto_cipher", "totem.crypto_hash", "totem.secauth")
                        .filter(draft::has)
                        .toList();
                draft.error(
                        keys.getFirst(),
                        found.group(),
                        "Write 'transport: knet', or remove crypto_cipher, crypto_hash and secauth");
                keys.forEach(draft.map()::delete);
            }),
            Mending.of("(\\d+) is too many configured interfaces", TotemMendings::severalLinks),
            Mending.of("interface ring number (\\d+) is bigger", (draft, found) -> highLink(draft, found.group(1))),
            Mending.of(
                    "Unrecognised knet_transport|knet_transport: sctp .* not supported",
                    (draft, found) -> draft.keys(INTERFACE).stream()
                            .filter(key -> key.endsWith(".knet_transport")
                                    && !draft.text(key).equals("udp"))
                            .forEach(key -> draft.reject(
                                    key,
                                    "knet_transport '" + draft.text(key) + "' is not supported",
                                    "Remove the line: links use udp"))),
            Mending.of(
                    "failed to parse mcast address '(.*)'",
                    (draft, found) -> draft.keysWith(".*\\.mcastaddr", found.group(1))
                            .forEach(key -> draft.reject(
                                    key,
                                    found.group(),
                                    "Write a multicast address of the family of ip_version, or remove the line"))),
            Mending.of(
                    "(Can only set ttl on multicast transport types) for interface (\\d)",
                    (draft, found) -> draft.reject(
                            INTERFACE + found.group(2) + ".ttl",
                            found.group(1),
                            "Remove the line: it is for 'transport: udp'")),
            Mending.of(
                    "(Can only set link priority on knet transport type) for interface (\\d)",
                    (draft, found) -> draft.reject(
                            INTERFACE + found.group(2) + ".knet_link_priority",
                            found.group(1),
                            "Remove the line, or write 'transport: knet'")),
            Mending.of(
                    "(No multicast address specified|Multicast address family .*|mcastaddr is not a correct .*) for interface (\\d)",
                    TotemMendings::multicast),
            Mending.of(
                    "(The .* parameter \\(|Not appropriate token).*",
                    (draft, found) -> beyondLimit(draft, found.group())));

    private TotemMendings() {}

    private static void severalLinks(Draft draft, MatchResult found) {
        draft.error(
                "totem.transport",
                "Only knet has more than one link, and there are " + found.group(1),
                "Write 'transport: knet', or remove the addresses and interface sections of all links but one");
        draft.set("totem.transport", "knet");
    }

    private static void highLink(Draft draft, String link) {
        List<String> section = draft.keys(INTERFACE + link + '.');
        String what = "There is no link " + link;
        if (!section.isEmpty()) {
            draft.error(section.getFirst(), what, "Give this interface section a linknumber from 0 to 7");
            section.forEach(draft.map()::delete);
        }
        draft.keys("nodelist.node.").stream()
                .filter(key -> key.matches(".*\\.ring0*" + link + "_addr"))
                .forEach(key -> draft.reject(key, what, "Use ring0_addr to ring7_addr"));
    }

    private static void multicast(Draft draft, MatchResult found) {
        String section = INTERFACE + found.group(2) + '.';
        draft.error(
                section + "mcastaddr",
                found.group(1) + " for link " + found.group(2),
                "Write a mcastaddr of the nodes' family, such as 239.192.0.1 or ff15::1; without one it is made of totem.cluster_name");
        draft.set(section + "broadcast", "yes");
    }

    private static void beyondLimit(Draft draft, String violation) {
        Key limited = Keys.all()
                .filter(key -> draft.values().violations(key).contains(violation))
                .findFirst()
                .orElse(TotemKeys.TOKEN_MS);
        List<Key> given = Stream.concat(Stream.of(limited), SOURCES.stream())
                .filter(key -> draft.values().given(key) != null)
                .toList();
        given.stream()
                .filter(key -> isMendedWithout(draft, key, limited))
                .findFirst()
                .or(() -> given.stream().findFirst())
                .ifPresent(cause -> {
                    String usual = (cause.defaultText() + ' ' + (cause.isDerived() ? "" : cause.unitText())).strip();
                    String relation =
                            cause.equals(limited) ? "" : "; " + limited.name() + " is " + limited.defaultText();
                    draft.reject(
                            cause.path(),
                            violation,
                            "Change " + cause.name() + ", or remove the line to get " + usual + relation);
                });
    }

    private static boolean isMendedWithout(Draft draft, Key cause, Key limited) {
        Cmap without = Draft.copyOf(draft.map());
        without.delete(cause.path());
        return EffectiveValue.valuesOf(without).violations(limited).isEmpty();
    }
}
