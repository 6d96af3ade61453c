package org.quorate.totem;

import java.nio.charset.StandardCharsets;

/** The two process groups in use on a ring (spec 20 §7.2). */
public enum TotemGroup {
    /** Carries the messages of all services. */
    SERVICES("a"),
    /** Carries the messages of the synchronisation engine. */
    SYNC("sync");

    private final byte[] name;

    TotemGroup(String name) {
        this.name = name.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a copy of the group's name on the wire. */
    public byte[] nameBytes() {
        return name.clone();
    }

    int nameLength() {
        return name.length;
    }

    byte nameByte(int index) {
        return name[index];
    }
}
