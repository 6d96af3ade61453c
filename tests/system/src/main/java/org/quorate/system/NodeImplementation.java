package org.quorate.system;

/** The implementation that a node runs: {@code REAL} is corosync. */
public enum NodeImplementation {
    REAL,
    QUORATE
}
