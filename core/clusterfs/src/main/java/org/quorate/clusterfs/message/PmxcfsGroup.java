package org.quorate.clusterfs.message;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.quorate.clusterfs.log.Domain;

/** The two process groups that each node joins (spec 60 §4). */
public enum PmxcfsGroup {
    /** The group that replicates the file tree. */
    DCDB("pve_dcdb_v1", 1, Domain.DCDB),
    /** The group that replicates node status and the cluster log. */
    KVSTORE("pve_kvstore_v1", 0, Domain.STATUS);

    private final String title;
    private final int protocolVersion;
    private final Domain domain;

    PmxcfsGroup(String title, int protocolVersion, Domain domain) {
        this.title = title;
        this.protocolVersion = protocolVersion;
        this.domain = domain;
    }

    /**
     * Returns the CPG group name. Its length includes the trailing NUL; without the NUL it would name a different
     * group.
     */
    public byte[] cpgName() {
        return (title + "\0").getBytes(US_ASCII);
    }

    /**
     * Returns the protocol version of all sent messages, which is also the only version accepted in received messages.
     */
    public int protocolVersion() {
        return protocolVersion;
    }

    /** Returns the domain under which the group's lines are logged. */
    public Domain domain() {
        return domain;
    }

    /** Returns the group name, for example {@code pve_dcdb_v1}. */
    public String title() {
        return title;
    }
}
