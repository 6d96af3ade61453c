package org.quorate.config.key;

import org.quorate.config.cmap.CmapType;

/** Describes the keys of the {@code totem.interface} section, of which there is one for each link (spec 50 §4.2). */
public final class LinkKeys {
    public static final Section INTERFACE = Section.repeated("totem.interface");

    public static final Key LINKNUMBER = INTERFACE
            .u8("linknumber")
            .range("0 to 7")
            .byDefault(0)
            .means("number of the link that the section configures");
    public static final Key PRIORITY = INTERFACE
            .u8("knet_link_priority")
            .byDefault(1)
            .zeroIsDefault()
            .means("with link_mode passive, the working link with the highest priority is used");
    public static final Key PONG_COUNT = INTERFACE
            .u32("knet_pong_count")
            .byDefault(2)
            .zeroIsDefault()
            .means("number of pongs that are needed before the link is marked up");
    public static final Key PING_INTERVAL_MS = INTERFACE
            .millis("knet_ping_interval")
            .derived("token / (2 * knet_pong_count)", others -> tokenPerPongMs(others) / 2)
            .zeroIsDefault()
            .means("interval between pings");
    public static final Key PING_TIMEOUT_MS = INTERFACE
            .millis("knet_ping_timeout")
            .derived("token / knet_pong_count", LinkKeys::tokenPerPongMs)
            .zeroIsDefault()
            .means("the link is marked down after this long without a pong");
    public static final Key PING_PRECISION = INTERFACE
            .u32("knet_ping_precision")
            .byDefault(2048)
            .zeroIsDefault()
            .means("number of pings over which the latency is averaged");
    public static final Key KNET_TRANSPORT = INTERFACE
            .text("knet_transport")
            .oneOf("udp")
            .byDefault("udp")
            .onReload(Reload.BY_LINK)
            .means("protocol of the link; corosync also supports sctp, Quorate does not");
    public static final Key BINDNETADDR = INTERFACE
            .text("bindnetaddr")
            .onReload(Reload.BY_LINK)
            .ignored()
            .means("no effect when there is a node list");
    public static final Key BROADCAST = INTERFACE
            .text("broadcast")
            .flag(false)
            .onReload(Reload.BY_LINK)
            .forMulticast()
            .means("with transport udp, sends to 255.255.255.255 instead of a multicast group");
    public static final Key MCASTADDR = INTERFACE
            .text("mcastaddr")
            .derived("with udp, derived from cluster_name")
            .onReload(Reload.BY_LINK)
            .forMulticast()
            .means("with transport udp, the multicast group");
    public static final Key MCASTPORT = INTERFACE
            .number("mcastport", CmapType.U16)
            .derived("5405 + linknumber, twice that number with broadcast", LinkKeys::port)
            .zeroIsDefault()
            .onReload(Reload.BY_LINK)
            .means("UDP port of the link, with every transport");
    public static final Key TTL = INTERFACE
            .u8("ttl")
            .byDefault(1)
            .onReload(Reload.BY_LINK)
            .forMulticast()
            .means("with transport udp, the TTL of multicasts; they cross at most ttl - 1 routers");

    private LinkKeys() {}

    private static long tokenPerPongMs(KeyValues others) {
        return others.number(TotemKeys.TOKEN_MS) / others.integer(PONG_COUNT);
    }

    private static long port(KeyValues others) {
        int step = TotemKeys.isTransport(others, "udp") && others.isOn(BROADCAST) ? 2 : 1;
        return 5405 + step * others.index();
    }
}
