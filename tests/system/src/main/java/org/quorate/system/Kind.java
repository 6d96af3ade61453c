package org.quorate.system;

/** Which program a node runs. */
public enum Kind {
    REAL,
    QUORATE
}
