package org.quorate.config.key;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.host.DefaultPaths;

/** The section {@code totem} (spec 50 §4.1), in the order in which the original checks, publishes and tells of its keys. */
public final class TotemKeys {
    public static final Section TOTEM = Section.single("totem");

    private static final int MIN_TIMEOUT_MS = 30;

    /** The least {@code silence_timeout} other than 0, in ms. A garbage collection or a burst of loss can last a good part of this. */
    public static final int MIN_SILENCE_MS = 500;

    /** A third of the shortest token timeout. */
    private static final int MAX_LINGER_MS = 10;

    // ---- what only a start reads

    public static final Key VERSION =
            TOTEM.u32("version").range("2").onReload(Reload.FIXED).means("of the file's format; required");
    public static final Key THREADS =
            TOTEM.u32("threads").onReload(Reload.FIXED).ignored().means("no effect");
    public static final Key IP_VERSION = TOTEM.text("ip_version")
            .oneOf("ipv4", "ipv6", "ipv6-4", "ipv4-6")
            .orRefused("Invalid ip_version type")
            .derivedText("ipv6-4, with udp ipv4", others -> isTransport(others, "udp") ? "ipv4" : "ipv6-4")
            .onReload(Reload.FIXED)
            .means("which address of a name is taken");
    public static final Key IP_DSCP = TOTEM.u8("ip_dscp")
            .range("0 to 63, or a name such as ef")
            .byDefault(0)
            .onReload(Reload.FIXED)
            .means("class of traffic of the ring's packets; corosync has it from 3.1.10 on");
    public static final Key RRP_MODE =
            TOTEM.text("rrp_mode").onReload(Reload.FIXED).ignored().means("no effect; of corosync 2");
    public static final Key NETMTU = TOTEM.u32("netmtu")
            .unit("bytes")
            .derived("65536 with knet, else 1500", others -> isTransport(others, "knet") ? 65536 : 1500)
            .zeroIsDefault()
            .onReload(Reload.FIXED)
            .means("largest packet that the ring hands to the transport");
    public static final Key TRANSPORT = TOTEM.text("transport")
            .oneOf("knet", "udpu", "udp")
            .byDefault("knet")
            .onReload(Reload.FIXED)
            .means("how packets travel");
    public static final Key CLUSTER_NAME = TOTEM.text("cluster_name")
            .onReload(Reload.FIXED)
            .means("the cluster file system knows its cluster by it; udp makes its multicast address of it");
    public static final Key LINK_MODE = TOTEM.text("link_mode")
            .oneOf("passive", "active", "rr")
            .byDefault("passive")
            .onReload(Reload.STORED)
            .means("knet sends on the best link, on all, or on each in turn");
    public static final Key CLEAR_NODE_HIGH_BIT = TOTEM.text("clear_node_high_bit")
            .flag(false)
            .onReload(Reload.STORED)
            .means("keeps node ids that are made of addresses below 2147483648");

    // ---- crypto

    public static final Key SECAUTH =
            TOTEM.text("secauth").oneOf("on", "off").byDefault("off").means("short for aes256 with sha256");
    public static final Key CRYPTO_MODEL = TOTEM.text("crypto_model")
            .oneOf("nss", "openssl")
            .orRefused("Invalid crypto model. Should be nss or openssl")
            .byDefault("nss")
            .means("corosync's library; packets are the same with both");
    public static final Key CRYPTO_HASH = TOTEM.text("crypto_hash")
            .oneOf("none", "md5", "sha1", "sha256", "sha384", "sha512")
            .orRefused("Invalid hash type. Should be none, md5, sha1, sha256, sha384 or sha512")
            .derivedText("none, with secauth sha256", others -> withSecauth(others, "sha256"))
            .means("authenticates packets");
    public static final Key CRYPTO_CIPHER = TOTEM.text("crypto_cipher")
            .oneOf("none", "aes256", "aes192", "aes128")
            .orRefused("Invalid cipher type. Should be none, aes256, aes192 or aes128")
            .derivedText("none, with secauth aes256", others -> withSecauth(others, "aes256"))
            .means("encrypts packets; needs a hash");
    public static final Key KEYFILE = TOTEM.text("keyfile")
            .byDefault(DefaultPaths.AUTHKEY)
            .means("file with the cluster's key, 128 bytes or more");
    public static final Key KEY = TOTEM.text("key").secret().means("the key itself, used if no keyfile is named");

    // ---- the ring protocol

    public static final Key TOKEN_MS = TOTEM.millis("token")
            .byDefault(3000)
            .zeroIsDefault()
            .increasedBy(others -> Math.max(0, others.nodes() - 2) * others.number(TotemKeys.TOKEN_COEFFICIENT_MS))
            .atLeast(MIN_TIMEOUT_MS, "token timeout")
            .published()
            .means("without a token for so long a new ring is formed; grows by token_coefficient");
    public static final Key TOKEN_WARNING_PERCENT = TOTEM.u32("token_warning")
            .unit("%")
            .byDefault(75)
            .range("0 to 100")
            .check(TotemKeys::checkWarning)
            .published()
            .means("part of the token timeout after which the log tells of a late token; 0: never");
    public static final Key TOKEN_COEFFICIENT_MS = TOTEM.millis("token_coefficient")
            .byDefault(650)
            .means("added to the token timeout for each node above two");
    public static final Key TOKEN_RETRANSMIT_MS = TOTEM.millis("token_retransmit")
            .derived("token / (token_retransmits_before_loss_const + 0.2)", TotemKeys::retransmitMs)
            .zeroIsDefault()
            .check(TotemKeys::checkDerivedRetransmit)
            .atLeast(MIN_TIMEOUT_MS, "token retransmit timeout")
            .published()
            .means("until the token is sent again");
    public static final Key RETRANSMITS_BEFORE_LOSS = TOTEM.u32("token_retransmits_before_loss_const")
            .byDefault(4)
            .zeroIsDefault()
            .published()
            .means("how often the token is sent again within the token timeout");
    public static final Key HOLD_MS = TOTEM.millis("hold")
            .derived("0.8 * token_retransmit - 10", others -> (int) (others.number(TOKEN_RETRANSMIT_MS) * 0.8 - 10))
            .zeroIsDefault()
            .atLeast(14, "token hold timeout")
            .published()
            .means("how long the representative of an idle ring keeps the token");
    public static final Key JOIN_MS = TOTEM.millis("join")
            .byDefault(50)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "join timeout")
            .published()
            .means("until a join is sent again");
    public static final Key SEND_JOIN_MS = TOTEM.millis("send_join")
            .byDefault(0)
            .published()
            .means("longest random delay before a join, for large rings");
    public static final Key CONSENSUS_MS = TOTEM.millis("consensus")
            .derived("1.2 * token", others -> (long) (float) (1.2 * others.number(TOKEN_MS)))
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "consensus timeout")
            .check(TotemKeys::checkConsensus)
            .published()
            .means("until a new ring is formed without those that are silent; not less than join");
    public static final Key MERGE_MS = TOTEM.millis("merge")
            .byDefault(200)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "merge timeout")
            .published()
            .means("until an idle ring looks for other rings");
    public static final Key DOWNCHECK_MS = TOTEM.millis("downcheck")
            .byDefault(1000)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "downcheck timeout")
            .published()
            .ignored()
            .means("no effect here; corosync looks this often at an interface that is down");
    public static final Key FAIL_RECV_CONST = TOTEM.u32("fail_recv_const")
            .unit("rotations")
            .byDefault(2500)
            .zeroIsDefault()
            .published()
            .means("until a node that gets the token but no messages leaves the ring");
    public static final Key SEQNO_UNCHANGED_CONST = TOTEM.u32("seqno_unchanged_const")
            .unit("rotations")
            .byDefault(30)
            .zeroIsDefault()
            .published()
            .means("without a message, until the ring is idle");
    public static final Key HEARTBEAT_FAILURES_ALLOWED = TOTEM.u32("heartbeat_failures_allowed")
            .byDefault(0)
            .published()
            .means("token_retransmit periods without a token until it counts as lost; 0: the token timeout decides");
    public static final Key MAX_NETWORK_DELAY_MS = TOTEM.millis("max_network_delay")
            .byDefault(50)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "max_network_delay")
            .published()
            .means("added to the time of heartbeat_failures_allowed");
    public static final Key WINDOW_SIZE = TOTEM.u32("window_size")
            .unit("packets")
            .byDefault(50)
            .zeroIsDefault()
            .published()
            .means("what all nodes together may send in one rotation");
    public static final Key MAX_MESSAGES = TOTEM.u32("max_messages")
            .unit("packets")
            .byDefault(17)
            .zeroIsDefault()
            .published()
            .means("what one node may send in one rotation");
    public static final Key MISS_COUNT_CONST = TOTEM.u32("miss_count_const")
            .unit("rotations")
            .byDefault(5)
            .zeroIsDefault()
            .published()
            .means("until a missing packet is asked for");

    // ---- knet

    public static final Key KNET_PMTUD_INTERVAL_S = TOTEM.u32("knet_pmtud_interval")
            .unit("s")
            .byDefault(30)
            .zeroIsDefault()
            .published()
            .means("between two searches for the path MTU");
    public static final Key KNET_MTU = TOTEM.u32("knet_mtu")
            .unit("bytes")
            .byDefault(0)
            .published()
            .means("MTU of the links; 0: it is searched for");
    public static final Key KNET_COMPRESSION_THRESHOLD = TOTEM.u32("knet_compression_threshold")
            .unit("bytes")
            .byDefault(0)
            .published()
            .means("smaller packets are not compressed; 0: 100");
    public static final Key KNET_COMPRESSION_LEVEL = TOTEM.number("knet_compression_level", CmapType.I32)
            .byDefault(0)
            .published()
            .means("as the compression model understands it");
    public static final Key KNET_COMPRESSION_MODEL = TOTEM.text("knet_compression_model")
            .oneOf("zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd")
            .orRefused("Invalid compression model. Should be zlib, lz4, lz4hc, lzo2, lzma, bzip2 or zstd")
            .byDefault("none")
            .published()
            .means("compresses packets");
    public static final Key BLOCK_UNLISTED_IPS = TOTEM.text("block_unlisted_ips")
            .flag(true)
            .published()
            .means("drops packets from addresses that the node list does not have");

    // ---- the rest

    public static final Key CANCEL_TOKEN_HOLD_ON_RETRANSMIT = TOTEM.text("cancel_token_hold_on_retransmit")
            .flag(false)
            .published()
            .means("an idle ring does not keep the token while somebody misses a packet");
    public static final Key CONFIG_VERSION = TOTEM.number("config_version", CmapType.U64)
            .byDefault(0)
            .means("a node that joins with a lower one than the others ends; 0: not compared");

    // ---- Quorate's own

    public static final Key FAST_RECOVERY = TOTEM.text("fast_recovery")
            .flag(true)
            .means(
                    "Quorate's own, with knet: lost tokens, lost packets and dead links are made up for in milliseconds");

    public static final Key FAST_FAILOVER = TOTEM.text("fast_failover")
            .flag(true)
            .means(
                    "Quorate's own, with knet: the machine announces a crash of the daemon, and the other nodes evict it at once");

    public static final Key SILENCE_TIMEOUT_MS = TOTEM.millis("silence_timeout")
            .byDefault(0)
            .range("0, or " + MIN_SILENCE_MS + " or more")
            .check(TotemKeys::checkSilence)
            .means(
                    "Quorate's own, with knet: a node that is out of contact for so long gives up quorum and is then evicted; 0: after token + consensus");

    public static final Key WINDOW_GROWTH = TOTEM.u32("window_growth")
            .unit("packets")
            .byDefault(8)
            .zeroIsDefault()
            .means(
                    "Quorate's own, among its nodes on knet: so many small packets at most count as one of the window; 1: each counts");

    public static final Key ACCELERATED_MESSAGES = TOTEM.u32("accelerated_messages")
            .unit("packets")
            .byDefault(8)
            .means(
                    "Quorate's own, among its nodes on knet: so many at most, and half of a visit's, are sent after the token");

    public static final Key TOKEN_LINGER_MS = TOTEM.millis("token_linger")
            .byDefault(0)
            .range("0 to " + MAX_LINGER_MS)
            .check(TotemKeys::checkLinger)
            .means(
                    "Quorate's own, among its nodes on knet: how long the only sender may keep the token; unsafe for clients that treat delivery as an acknowledgement");

    static {
        TOTEM.u32("nodeid").ignored().means("no effect; ids are in the node list");
        TOTEM.text("cluster_uuid").ignored().means("no effect; pcs writes it");
        for (String name : List.of(
                "rrp_token_expired_timeout",
                "rrp_problem_count_timeout",
                "rrp_problem_count_threshold",
                "rrp_problem_count_mcast_threshold",
                "rrp_autorecovery_check_timeout")) {
            TOTEM.u32(name).ignored().means("no effect; of corosync 2");
        }
    }

    private TotemKeys() {}

    static boolean isTransport(KeyValues others, String word) {
        return others.text(TRANSPORT).equals(word);
    }

    private static String withSecauth(KeyValues others, String word) {
        return others.text(SECAUTH).equals("on") ? word : "none";
    }

    private static long retransmitMs(KeyValues others) {
        return (int) (others.number(TOKEN_MS) / (others.number(RETRANSMITS_BEFORE_LOSS) + 0.2));
    }

    private static @Nullable String checkDerivedRetransmit(long ms, KeyValues others) {
        return ms >= MIN_TIMEOUT_MS || others.given(TOKEN_RETRANSMIT_MS) != null
                ? null
                : "Not appropriate token or token_retransmits_before_loss_const value set";
    }

    /** Compared without a sign and shown with one, as by the original. */
    private static @Nullable String checkWarning(long percent, KeyValues unused) {
        return percent <= 100
                ? null
                : "The token warning parameter (" + (int) percent + "%) must be between 0 (disabled) and 100.";
    }

    private static @Nullable String checkLinger(long ms, KeyValues unused) {
        return ms <= MAX_LINGER_MS
                ? null
                : "The token_linger parameter (" + ms + " ms) may not be greater than (" + MAX_LINGER_MS
                        + " ms): the other nodes would take the token for lost.";
    }

    private static @Nullable String checkSilence(long ms, KeyValues unused) {
        return ms == 0 || ms >= MIN_SILENCE_MS
                ? null
                : "The silence_timeout parameter (" + ms + " ms) may not be less than (" + MIN_SILENCE_MS
                        + " ms). Remove it to wait as long as corosync does.";
    }

    private static @Nullable String checkConsensus(long ms, KeyValues others) {
        long joinMs = others.number(JOIN_MS);
        return ms >= joinMs
                ? null
                : "The consensus timeout parameter (" + (int) ms + " ms) may not be less than join timeout ("
                        + (int) joinMs + " ms).";
    }
}
