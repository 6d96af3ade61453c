package org.quorate.host;

/** Whether another machine can write to the same storage. {@link NodeStorage} finds that out. */
public enum StorageKind {
    /** Only this machine uses it. */
    LOCAL,
    /** It is reached over a network, or made for several machines. */
    SHARED,
    /** Both are possible, as with a SAS or virtio disk. Nothing that must be safe may treat it as local. */
    UNKNOWN
}
