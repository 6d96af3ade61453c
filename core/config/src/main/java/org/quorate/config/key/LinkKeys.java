package org.quorate.config.key;

import org.quorate.config.cmap.CmapType;

/** The section {@code totem.interface}, one for each link (spec 50 §4.2). */
public final class LinkKeys {
    public static final Section INTERFACE = Section.repeated("totem.interface");

    public static final Key LINKNUMBER =
            INTERFACE.u8("linknumber").range("0 to 7").byDefault(0).means("the link that the section is about");
    public static final Key PRIORITY = INTERFACE
            .u8("knet_link_priority")
            .byDefault(1)
            .zeroIsDefault()
            .means("with link_mode passive the working link with the highest one is used");
    public static final Key PONG_COUNT =
            INTERFACE.u32("knet_pong_count").byDefault(2).zeroIsDefault().means("answers until the link is up");
    public static final Key PING_INTERVAL_MS = INTERFACE
            .millis("knet_ping_interval")
            .derived("token / (2 * knet_pong_count)", others -> tokenPerPongMs(others) / 2)
            .zeroIsDefault()
            .means("between two pings");
    public static final Key PING_TIMEOUT_MS = INTERFACE
            .millis("knet_ping_timeout")
            .derived("token / knet_pong_count", LinkKeys::tokenPerPongMs)
            .zeroIsDefault()
            .means("without an answer for so long the link is down");
    public static final Key PING_PRECISION = INTERFACE
            .u32("knet_ping_precision")
            .byDefault(2048)
            .zeroIsDefault()
            .means("pings that the average latency is taken over");
    public static final Key KNET_TRANSPORT = INTERFACE
            .text("knet_transport")
            .oneOf("udp")
            .byDefault("udp")
            .onReload(Reload.BY_LINK)
            .means("corosync has sctp, too");
    public static final Key BINDNETADDR =
            INTERFACE.text("bindnetaddr").onReload(Reload.BY_LINK).ignored().means("no effect beside a node list");
    public static final Key BROADCAST = INTERFACE
            .text("broadcast")
            .flag(false)
            .onReload(Reload.BY_LINK)
            .forMulticast()
            .means("udp: sends to 255.255.255.255 instead of a group");
    public static final Key MCASTADDR = INTERFACE
            .text("mcastaddr")
            .derived("with udp from cluster_name")
            .onReload(Reload.BY_LINK)
            .forMulticast()
            .means("udp: the multicast group");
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
            .means("udp: multicasts pass one router less than this");

    private LinkKeys() {}

    private static long tokenPerPongMs(KeyValues others) {
        return others.number(TotemKeys.TOKEN_MS) / others.integer(PONG_COUNT);
    }

    private static long port(KeyValues others) {
        int step = TotemKeys.isTransport(others, "udp") && others.isOn(BROADCAST) ? 2 : 1;
        return 5405 + step * others.index();
    }
}
