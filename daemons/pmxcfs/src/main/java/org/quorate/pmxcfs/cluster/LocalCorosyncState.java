package org.quorate.pmxcfs.cluster;

/**
 * The state of the local corosync, as this process currently sees it.
 *
 * @param connected whether there is a connection to it; if not, the other fields hold the last known values
 * @param quorate whether its partition has quorum; false without a connection
 * @param configVersion the unsigned {@code totem.config_version} of the configuration that it runs with; 0 if unknown
 * @param ringVersion the highest such version among the members of its ring, unsigned; 0 if unknown
 * @param loads how often it has read its file, at startup or on a reload, since this process started
 */
public record LocalCorosyncState(boolean connected, boolean quorate, long configVersion, long ringVersion, int loads) {
    /** The state before the first contact. */
    public static final LocalCorosyncState UNKNOWN = new LocalCorosyncState(false, false, 0, 0, 0);
}
