package org.quorate.clusterfs.tree;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The type of a guest, which follows from the directory of its configuration (spec 60 §2.5). */
public enum GuestType {
    QEMU("qemu-server"),
    OPENVZ("openvz"),
    LXC("lxc");

    private final String directory;
    private final String word = name().toLowerCase(Locale.ROOT);

    GuestType(String directory) {
        this.directory = directory;
    }

    /** Returns the name of the subdirectory within the node's directory. */
    public String directory() {
        return directory;
    }

    /** Returns the type as {@code .vmlist} shows it. */
    public String word() {
        return word;
    }

    static @Nullable GuestType ofDirectory(String directory) {
        for (GuestType type : values()) {
            if (type.directory.equals(directory)) {
                return type;
            }
        }
        return null;
    }
}
