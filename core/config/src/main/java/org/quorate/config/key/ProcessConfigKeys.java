package org.quorate.config.key;

import org.quorate.config.host.DefaultPaths;

/**
 * Describes the keys that configure the daemon as a process: its logging, its scheduling and its files (spec 50 §4.5,
 * §4.7, §7).
 */
public final class ProcessConfigKeys {
    public static final ConfigSection LOGGING = ConfigSection.single("logging");
    public static final ConfigSection SYSTEM = ConfigSection.single("system");
    public static final ConfigSection RESOURCES = ConfigSection.single("resources");
    public static final ConfigSection UIDGID = ConfigSection.single("uidgid");
    public static final ConfigSection QUORATE = ConfigSection.single("quorate");

    public static final ConfigKey TIMESTAMP = LOGGING.text("timestamp")
            .oneOf("on", "off", "hires")
            .byDefault("hires")
            .means("starts each line with the time; hires adds milliseconds");
    public static final ConfigKey FILELINE = LOGGING.text("fileline")
            .oneOf("on", "off")
            .byDefault("off")
            .means("adds the source file and line number to each line");
    public static final ConfigKey FUNCTION_NAME = LOGGING.text("function_name")
            .oneOf("on", "off")
            .byDefault("off")
            .means("adds the function name to each line");
    public static final ConfigKey BLACKBOX = LOGGING.text("blackbox")
            .oneOf("on", "off")
            .byDefault("on")
            .means("enables corosync's in-memory log; for Quorate's flight recorder, see quorate.recording");
    public static final ConfigKey TO_STDERR =
            LOGGING.text("to_stderr").flag(true).means("logs to standard error");
    public static final ConfigKey TO_LOGFILE =
            LOGGING.text("to_logfile").flag(false).means("logs to the logfile");
    public static final ConfigKey TO_SYSLOG =
            LOGGING.text("to_syslog").flag(true).means("logs to syslog");
    public static final ConfigKey LOGFILE = LOGGING.text("logfile").means("path of the log file");
    public static final ConfigKey LOGFILE_PRIORITY = LOGGING.text("logfile_priority")
            .range("emerg to debug")
            .byDefault("info")
            .means("lowest severity that is written to the logfile and to standard error");
    public static final ConfigKey SYSLOG_FACILITY =
            LOGGING.text("syslog_facility").byDefault("daemon").means("facility for syslog");
    public static final ConfigKey SYSLOG_PRIORITY = LOGGING.text("syslog_priority")
            .range("emerg to debug")
            .byDefault("info")
            .means("lowest severity that is sent to syslog");
    public static final ConfigKey DEBUG =
            LOGGING.text("debug").oneOf("on", "off", "trace").byDefault("off").means("enables debug or trace logging");
    public static final ConfigKey SUBSYS = LOGGING.text("subsys")
            .means("in a logger_subsys section, the subsystem (such as TOTEM) that the section applies to");
    public static final ConfigKey TO_FILE =
            LOGGING.text("to_file").oneOf("yes", "no").means("older name of to_logfile");
    public static final ConfigKey SYSLOG_LEVEL =
            LOGGING.text("syslog_level").range("emerg to debug").means("older name of syslog_priority");
    public static final ConfigKey TAGS = LOGGING.text("tags").ignored().means("no effect");

    public static final ConfigKey MOVE_TO_ROOT_CGROUP = SYSTEM.text("move_to_root_cgroup")
            .oneOf("yes", "no", "auto")
            .orRefused("Invalid system.move_to_root_cgroup")
            .byDefault("auto")
            .onReload(ReloadBehavior.FIXED)
            .means(
                    "moves the daemon to the root cgroup to get real-time scheduling; auto does so only if it fails otherwise");
    public static final ConfigKey ALLOW_KNET_HANDLE_FALLBACK = SYSTEM.text("allow_knet_handle_fallback")
            .flag(false)
            .orRefused("Invalid system.allow_knet_handle_fallback")
            .onReload(ReloadBehavior.FIXED)
            .means("lets corosync continue without the privileges that knet requests");
    public static final ConfigKey SCHED_RR = SYSTEM.text("sched_rr")
            .flag(true)
            .orRefused("Invalid system.sched_rr value")
            .onReload(ReloadBehavior.FIXED)
            .means("requests real-time scheduling");
    public static final ConfigKey PRIORITY = SYSTEM.text("priority")
            .range("max, min, -20 to 19")
            .byDefault("0")
            .onReload(ReloadBehavior.FIXED)
            .means("nice value; only used without real-time scheduling");
    public static final ConfigKey QB_IPC_TYPE = SYSTEM.text("qb_ipc_type")
            .oneOf("native", "shm", "socket")
            .orRefused("Invalid system.qb_ipc_type")
            .byDefault("native")
            .onReload(ReloadBehavior.FIXED)
            .means("IPC mechanism for local clients; native means shm");
    public static final ConfigKey STATE_DIR = SYSTEM.text("state_dir")
            .byDefault(DefaultPaths.COROSYNC_STATE)
            .onReload(ReloadBehavior.FIXED)
            .means("directory for the ring sequence number and flight recordings");

    public static final ConfigKey WATCHDOG_TIMEOUT_S = RESOURCES
            .u32("watchdog_timeout")
            .unit("s")
            .range("2 to 120")
            .byDefault(6)
            .means("timeout of corosync's watchdog; Quorate does not open a watchdog");

    public static final ConfigKey WATCHDOG_DEVICE =
            RESOURCES.text("watchdog_device").ignored().means("no effect; Quorate does not open a watchdog");

    public static final ConfigKey UID =
            UIDGID.text("uid").means("name or id of a user who may connect as a local client; may be repeated");
    public static final ConfigKey GID =
            UIDGID.text("gid").means("name or id of a group that may connect as a local client; may be repeated");

    public static final ConfigKey RECORDING = QUORATE.text("recording")
            .range("off, or a size with K, M or G from 1M to an eighth of the heap")
            .byDefault("16M")
            .onReload(ReloadBehavior.STORED)
            .means("Quorate only: memory size of the flight recorder");

    private ProcessConfigKeys() {}
}
