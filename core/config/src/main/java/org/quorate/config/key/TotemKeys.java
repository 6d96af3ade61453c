package org.quorate.config.key;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.host.DefaultPaths;

/**
 * Describes the keys of the {@code totem} section (spec 50 §4.1), in the order in which corosync checks, publishes and
 * logs them.
 */
public final class TotemKeys {
    public static final ConfigSection TOTEM = ConfigSection.single("totem");

    private static final int MIN_TIMEOUT_MS = 30;

    /**
     * The minimum {@code silence_timeout} other than 0, in ms. A garbage collection or a burst of packet loss can last
     * a good part of this.
     */
    public static final int MIN_SILENCE_MS = 500;

    // ---- Keys that are only read at startup

    public static final ConfigKey VERSION = TOTEM.u32("version")
            .range("2")
            .onReload(ReloadBehavior.FIXED)
            .means("version of the file format; required");
    public static final ConfigKey THREADS =
            TOTEM.u32("threads").onReload(ReloadBehavior.FIXED).ignored().means("no effect");
    public static final ConfigKey IP_VERSION = TOTEM.text("ip_version")
            .oneOf("ipv4", "ipv6", "ipv6-4", "ipv4-6")
            .orRefused("Invalid ip_version type")
            .derivedText("ipv6-4, with udp ipv4", others -> isTransport(others, "udp") ? "ipv4" : "ipv6-4")
            .onReload(ReloadBehavior.FIXED)
            .means("address family that is used or preferred when a name is resolved");
    public static final ConfigKey IP_DSCP = TOTEM.u8("ip_dscp")
            .range("0 to 63, or a name such as ef")
            .byDefault(0)
            .onReload(ReloadBehavior.FIXED)
            .means("DSCP traffic class of the cluster's packets; corosync supports it since 3.1.10");
    public static final ConfigKey RRP_MODE = TOTEM.text("rrp_mode")
            .onReload(ReloadBehavior.FIXED)
            .ignored()
            .means("no effect; it is a corosync 2 option");
    public static final ConfigKey NETMTU = TOTEM.u32("netmtu")
            .unit("bytes")
            .derived("65536 with knet, else 1500", others -> isTransport(others, "knet") ? 65536 : 1500)
            .zeroIsDefault()
            .onReload(ReloadBehavior.FIXED)
            .means("largest packet that Totem passes to the transport");
    public static final ConfigKey TRANSPORT = TOTEM.text("transport")
            .oneOf("knet", "udpu", "udp")
            .byDefault("knet")
            .onReload(ReloadBehavior.FIXED)
            .means("network transport: knet, UDP unicast (udpu) or UDP multicast (udp)");
    public static final ConfigKey CLUSTER_NAME = TOTEM.text("cluster_name")
            .onReload(ReloadBehavior.FIXED)
            .means(
                    "identifies the cluster to the cluster file system; transport udp derives its multicast address from it");
    public static final ConfigKey LINK_MODE = TOTEM.text("link_mode")
            .oneOf("passive", "active", "rr")
            .byDefault("passive")
            .onReload(ReloadBehavior.STORED)
            .means("knet sends on the best link (passive), on all links (active), or on each in turn (rr)");
    public static final ConfigKey CLEAR_NODE_HIGH_BIT = TOTEM.text("clear_node_high_bit")
            .flag(false)
            .onReload(ReloadBehavior.STORED)
            .means("keeps node ids that are derived from addresses below 2147483648");

    // ---- crypto

    public static final ConfigKey SECAUTH = TOTEM.text("secauth")
            .oneOf("on", "off")
            .byDefault("off")
            .means("shorthand for crypto_cipher aes256 with crypto_hash sha256");
    public static final ConfigKey CRYPTO_MODEL = TOTEM.text("crypto_model")
            .oneOf("nss", "openssl")
            .orRefused("Invalid crypto model. Should be nss or openssl")
            .byDefault("nss")
            .means("crypto library that corosync uses; both produce the same packets");
    public static final ConfigKey CRYPTO_HASH = TOTEM.text("crypto_hash")
            .oneOf("none", "md5", "sha1", "sha256", "sha384", "sha512")
            .orRefused("Invalid hash type. Should be none, md5, sha1, sha256, sha384 or sha512")
            .derivedText("none, with secauth sha256", others -> withSecauth(others, "sha256"))
            .means("HMAC algorithm that authenticates packets");
    public static final ConfigKey CRYPTO_CIPHER = TOTEM.text("crypto_cipher")
            .oneOf("none", "aes256", "aes192", "aes128")
            .orRefused("Invalid cipher type. Should be none, aes256, aes192 or aes128")
            .derivedText("none, with secauth aes256", others -> withSecauth(others, "aes256"))
            .means("cipher that encrypts packets; requires crypto_hash");
    public static final ConfigKey KEYFILE = TOTEM.text("keyfile")
            .byDefault(DefaultPaths.AUTHKEY)
            .means("file with the cluster's key, 128 bytes or more");
    public static final ConfigKey KEY = TOTEM.text("key").secret().means("the key itself, used if no keyfile is named");
    public static final ConfigKey SECONDARY_KEYFILE = TOTEM.text("secondary_keyfile")
            .published()
            .means("Quorate only: file with another key that is accepted but not used for sending; "
                    + "'pvecm rotate authkey' sets and removes it");

    // ---- the ring protocol

    public static final ConfigKey TOKEN_MS = TOTEM.millis("token")
            .byDefault(3000)
            .zeroIsDefault()
            .increasedBy(others -> Math.max(0, others.nodes() - 2) * others.number(TotemKeys.TOKEN_COEFFICIENT_MS))
            .atLeast(MIN_TIMEOUT_MS, "token timeout")
            .published()
            .means(
                    "token timeout: a new ring is formed after this long without the token; token_coefficient extends it");
    public static final ConfigKey TOKEN_WARNING_PERCENT = TOTEM.u32("token_warning")
            .unit("%")
            .byDefault(75)
            .range("0 to 100")
            .check(TotemKeys::checkWarning)
            .published()
            .means("share of the token timeout after which a late token is logged; 0 disables the warning");
    public static final ConfigKey TOKEN_COEFFICIENT_MS = TOTEM.millis("token_coefficient")
            .byDefault(650)
            .means(
                    "added to the token timeout for each node above two; the default is 650, but `pvecm create` writes 125");
    public static final ConfigKey TOKEN_RETRANSMIT_MS = TOTEM.millis("token_retransmit")
            .derived("token / (token_retransmits_before_loss_const + 0.2)", TotemKeys::retransmitMs)
            .zeroIsDefault()
            .check(TotemKeys::checkDerivedRetransmit)
            .atLeast(MIN_TIMEOUT_MS, "token retransmit timeout")
            .published()
            .means("time before the token is retransmitted");
    public static final ConfigKey RETRANSMITS_BEFORE_LOSS = TOTEM.u32("token_retransmits_before_loss_const")
            .byDefault(4)
            .zeroIsDefault()
            .published()
            .means("how often the token is retransmitted within the token timeout");
    public static final ConfigKey HOLD_MS = TOTEM.millis("hold")
            .derived("0.8 * token_retransmit - 10", others -> (int) (others.number(TOKEN_RETRANSMIT_MS) * 0.8 - 10))
            .zeroIsDefault()
            .atLeast(14, "token hold timeout")
            .published()
            .means("how long the representative of an idle ring holds the token");
    public static final ConfigKey JOIN_MS = TOTEM.millis("join")
            .byDefault(50)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "join timeout")
            .published()
            .means("time before a join message is retransmitted");
    public static final ConfigKey SEND_JOIN_MS = TOTEM.millis("send_join")
            .byDefault(0)
            .published()
            .means("longest random delay before a join message is sent, for large rings");
    public static final ConfigKey CONSENSUS_MS = TOTEM.millis("consensus")
            .derived("1.2 * token", others -> (long) (float) (1.2 * others.number(TOKEN_MS)))
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "consensus timeout")
            .check(TotemKeys::checkConsensus)
            .published()
            .means("time before a new ring is formed without the unresponsive nodes; must not be less than join");
    public static final ConfigKey MERGE_MS = TOTEM.millis("merge")
            .byDefault(200)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "merge timeout")
            .published()
            .means("interval at which an idle ring looks for other rings to merge with");
    public static final ConfigKey DOWNCHECK_MS = TOTEM.millis("downcheck")
            .byDefault(1000)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "downcheck timeout")
            .published()
            .ignored()
            .means("no effect in Quorate; corosync rechecks an interface that is down at this interval");
    public static final ConfigKey FAIL_RECV_CONST = TOTEM.u32("fail_recv_const")
            .unit("rotations")
            .byDefault(2500)
            .zeroIsDefault()
            .published()
            .means("a node that receives the token but no messages leaves the ring after this many rotations");
    public static final ConfigKey SEQNO_UNCHANGED_CONST = TOTEM.u32("seqno_unchanged_const")
            .unit("rotations")
            .byDefault(30)
            .zeroIsDefault()
            .published()
            .means("the ring counts as idle after this many rotations without a message");
    public static final ConfigKey HEARTBEAT_FAILURES_ALLOWED = TOTEM.u32("heartbeat_failures_allowed")
            .byDefault(0)
            .published()
            .means(
                    "the token counts as lost after this many token_retransmit periods; with 0, only the token timeout applies");
    public static final ConfigKey MAX_NETWORK_DELAY_MS = TOTEM.millis("max_network_delay")
            .byDefault(50)
            .zeroIsDefault()
            .atLeast(MIN_TIMEOUT_MS, "max_network_delay")
            .published()
            .means("added to the timeout that results from heartbeat_failures_allowed");
    public static final ConfigKey WINDOW_SIZE = TOTEM.u32("window_size")
            .unit("packets")
            .byDefault(50)
            .zeroIsDefault()
            .published()
            .means("maximum number of packets that all nodes together may send in one token rotation");
    public static final ConfigKey MAX_MESSAGES = TOTEM.u32("max_messages")
            .unit("packets")
            .byDefault(17)
            .zeroIsDefault()
            .published()
            .means("maximum number of packets that one node may send in one token rotation");
    public static final ConfigKey MISS_COUNT_CONST = TOTEM.u32("miss_count_const")
            .unit("rotations")
            .byDefault(5)
            .zeroIsDefault()
            .published()
            .means("retransmission of a missing packet is requested after this many rotations");

    // ---- knet

    public static final ConfigKey KNET_PMTUD_INTERVAL_S = TOTEM.u32("knet_pmtud_interval")
            .unit("s")
            .byDefault(30)
            .zeroIsDefault()
            .published()
            .means("interval between path MTU discoveries");
    public static final ConfigKey KNET_MTU = TOTEM.u32("knet_mtu")
            .unit("bytes")
            .byDefault(0)
            .published()
            .means("MTU of the links; 0 discovers it automatically");
    public static final ConfigKey KNET_COMPRESSION_THRESHOLD = TOTEM.u32("knet_compression_threshold")
            .unit("bytes")
            .byDefault(0)
            .published()
            .means("smaller packets are not compressed; 0 means 100 bytes");
    public static final ConfigKey KNET_COMPRESSION_LEVEL = TOTEM.number("knet_compression_level", CmapType.I32)
            .byDefault(0)
            .published()
            .means("compression level; its meaning depends on the compression model");
    public static final ConfigKey KNET_COMPRESSION_MODEL = TOTEM.text("knet_compression_model")
            .oneOf("zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd")
            .orRefused("Invalid compression model. Should be zlib, lz4, lz4hc, lzo2, lzma, bzip2 or zstd")
            .byDefault("none")
            .published()
            .means("algorithm that compresses packets");
    public static final ConfigKey BLOCK_UNLISTED_IPS = TOTEM.text("block_unlisted_ips")
            .flag(true)
            .published()
            .means("drops packets from addresses that are not in the node list");

    // ---- Other keys

    public static final ConfigKey CANCEL_TOKEN_HOLD_ON_RETRANSMIT = TOTEM.text("cancel_token_hold_on_retransmit")
            .flag(false)
            .published()
            .means("an idle ring does not hold the token while a node is waiting for a retransmission");
    public static final ConfigKey CONFIG_VERSION = TOTEM.number("config_version", CmapType.U64)
            .byDefault(0)
            .means(
                    "version of the file's content; a node that joins with a lower version than the others exits; 0 disables the check");

    // ---- Keys that only Quorate has

    public static final ConfigKey FAST_RECOVERY = TOTEM.text("fast_recovery")
            .flag(true)
            .means(
                    "Quorate only, with knet: recovers from lost tokens, lost packets and dead links within milliseconds");

    public static final ConfigKey FAST_FAILOVER = TOTEM.text("fast_failover")
            .flag(true)
            .means(
                    "Quorate only, with knet: the host announces a crash of the daemon, and the other nodes evict it immediately");

    public static final ConfigKey SILENCE_TIMEOUT_MS = TOTEM.millis("silence_timeout")
            .byDefault(0)
            .range("0, or " + MIN_SILENCE_MS + " or more")
            .check(TotemKeys::checkSilence)
            .means(
                    "Quorate only, with knet: a node that is out of contact for this long gives up quorum and is then evicted; "
                            + "with 0, it is evicted after token + consensus");

    public static final ConfigKey WINDOW_GROWTH = TOTEM.u32("window_growth")
            .unit("packets")
            .byDefault(8)
            .zeroIsDefault()
            .means("Quorate only, among Quorate nodes on knet: up to this many small packets count as one packet of "
                    + "window_size; with 1, every packet counts");

    public static final ConfigKey ACCELERATED_MESSAGES = TOTEM.u32("accelerated_messages")
            .unit("packets")
            .byDefault(8)
            .means(
                    "Quorate only, among Quorate nodes on knet: up to this many packets, and at most half of those of one "
                            + "token visit, are sent after the token has been forwarded");

    static {
        TOTEM.millis("token_linger").ignored().means("no effect");
        TOTEM.u32("nodeid").ignored().means("no effect; ids are in the node list");
        TOTEM.text("cluster_uuid").ignored().means("no effect; pcs writes it");
        for (String name : List.of(
                "rrp_token_expired_timeout",
                "rrp_problem_count_timeout",
                "rrp_problem_count_threshold",
                "rrp_problem_count_mcast_threshold",
                "rrp_autorecovery_check_timeout")) {
            TOTEM.u32(name).ignored().means("no effect; it is a corosync 2 option");
        }
    }

    private TotemKeys() {}

    static boolean isTransport(ConfigKeyValues others, String word) {
        return others.text(TRANSPORT).equals(word);
    }

    private static String withSecauth(ConfigKeyValues others, String word) {
        return others.text(SECAUTH).equals("on") ? word : "none";
    }

    private static long retransmitMs(ConfigKeyValues others) {
        return (int) (others.number(TOKEN_MS) / (others.number(RETRANSMITS_BEFORE_LOSS) + 0.2));
    }

    private static @Nullable String checkDerivedRetransmit(long ms, ConfigKeyValues others) {
        return ms >= MIN_TIMEOUT_MS || others.given(TOKEN_RETRANSMIT_MS) != null
                ? null
                : "Not appropriate token or token_retransmits_before_loss_const value set";
    }

    /** Checks token_warning. As in corosync, the value is compared as unsigned but printed as signed. */
    private static @Nullable String checkWarning(long percent, ConfigKeyValues unused) {
        return percent <= 100
                ? null
                : "The token warning parameter (" + (int) percent + "%) must be between 0 (disabled) and 100.";
    }

    private static @Nullable String checkSilence(long ms, ConfigKeyValues unused) {
        return ms == 0 || ms >= MIN_SILENCE_MS
                ? null
                : "The silence_timeout parameter (" + ms + " ms) may not be less than (" + MIN_SILENCE_MS
                        + " ms). Remove it to wait as long as corosync does.";
    }

    private static @Nullable String checkConsensus(long ms, ConfigKeyValues others) {
        long joinMs = others.number(JOIN_MS);
        return ms >= joinMs
                ? null
                : "The consensus timeout parameter (" + (int) ms + " ms) may not be less than join timeout ("
                        + (int) joinMs + " ms).";
    }
}
