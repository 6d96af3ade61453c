package org.quorate.services.framework;

/** Tells which {@code config_version} the members run with. Versions are unsigned, and 0 stands for none. */
public interface ConfigVersions {
    /** Returns this node's version. */
    long localVersion();

    /**
     * Returns the version that a member has announced in the current ring, or 0 if it has not yet. A node announces its version before it
     * sends anything that is derived from that configuration.
     */
    long announcedVersion(int nodeId);
}
