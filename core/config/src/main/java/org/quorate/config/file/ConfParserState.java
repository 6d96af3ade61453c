package org.quorate.config.file;

/**
 * The sections whose keys are not simply stored as strings (spec 50 §3.4). Other subsections inherit the state of their
 * parent.
 */
enum ConfParserState {
    DEFAULT(""),
    TOTEM("totem"),
    INTERFACE("totem.interface"),
    MEMBER("totem.interface.member"),
    SYSTEM("system"),
    LOGGER_SUBSYS("logging.logger_subsys"),
    LOGGING_DAEMON("logging.logging_daemon"),
    UIDGID("uidgid"),
    QUORUM("quorum"),
    QUORUM_DEVICE("quorum.device"),
    NODELIST("nodelist"),
    NODE("nodelist.node"),
    RESOURCES("resources"),
    RESOURCES_SYSTEM("resources.system"),
    RESOURCES_SYSTEM_MEMORY("resources.system.memory_used"),
    RESOURCES_PROCESS("resources.process"),
    RESOURCES_PROCESS_MEMORY("resources.process.memory_used");

    private final String path;

    ConfParserState(String path) {
        this.path = path;
    }

    /** Returns the state inside the section at {@code path}, whose parent has the state {@code outer}. */
    static ConfParserState within(String path, ConfParserState outer) {
        for (ConfParserState state : values()) {
            if (state != DEFAULT && state.path.equals(path)) {
                return state;
            }
        }
        return outer;
    }

    boolean isAt(String sectionPath) {
        return path.equals(sectionPath);
    }

    boolean isResource() {
        return this == RESOURCES_SYSTEM
                || this == RESOURCES_SYSTEM_MEMORY
                || this == RESOURCES_PROCESS
                || this == RESOURCES_PROCESS_MEMORY;
    }
}
