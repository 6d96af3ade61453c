package org.quorate.config;

/** The values of {@code totem.transport} (spec 20 §8). */
public enum Transport {
    KNET("knet", "Kronosnet"),
    UDPU("udpu", "UDP/IP Unicast"),
    UDP("udp", "UDP/IP Multicast");

    private final String keyword;
    private final String title;

    Transport(String keyword, String title) {
        this.keyword = keyword;
        this.title = title;
    }

    /** Returns the name as it is written in corosync.conf. */
    public String keyword() {
        return keyword;
    }

    /** Returns the name as it is printed in {@code Initializing transport (…)}. */
    public String title() {
        return title;
    }
}
