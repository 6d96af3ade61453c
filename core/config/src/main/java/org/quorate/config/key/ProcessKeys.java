package org.quorate.config.key;

import org.quorate.config.host.DefaultPaths;

/** The sections about the daemon as a process: its log, its scheduling, its files (spec 50 §4.5, §4.7, §7). */
public final class ProcessKeys {
    public static final Section LOGGING = Section.single("logging");
    public static final Section SYSTEM = Section.single("system");
    public static final Section RESOURCES = Section.single("resources");
    public static final Section UIDGID = Section.single("uidgid");
    public static final Section QUORATE = Section.single("quorate");

    public static final Key TIMESTAMP = LOGGING.text("timestamp")
            .oneOf("on", "off", "hires")
            .byDefault("hires")
            .means("time in front of each line; hires: with milliseconds");
    public static final Key FILELINE =
            LOGGING.text("fileline").oneOf("on", "off").byDefault("off").means("place in the source in each line");
    public static final Key FUNCTION_NAME =
            LOGGING.text("function_name").oneOf("on", "off").byDefault("off").means("function in each line");
    public static final Key BLACKBOX = LOGGING.text("blackbox")
            .oneOf("on", "off")
            .byDefault("on")
            .means("corosync's record of its last lines; here see quorate.recording");
    public static final Key TO_STDERR = LOGGING.text("to_stderr").flag(true).means("logs to standard error");
    public static final Key TO_LOGFILE = LOGGING.text("to_logfile").flag(false).means("logs to the logfile");
    public static final Key TO_SYSLOG = LOGGING.text("to_syslog").flag(true).means("logs to syslog");
    public static final Key LOGFILE = LOGGING.text("logfile").means("path of the log");
    public static final Key LOGFILE_PRIORITY = LOGGING.text("logfile_priority")
            .range("emerg to debug")
            .byDefault("info")
            .means("lowest level for the logfile and standard error");
    public static final Key SYSLOG_FACILITY =
            LOGGING.text("syslog_facility").byDefault("daemon").means("facility for syslog");
    public static final Key SYSLOG_PRIORITY = LOGGING.text("syslog_priority")
            .range("emerg to debug")
            .byDefault("info")
            .means("lowest level for syslog");
    public static final Key DEBUG =
            LOGGING.text("debug").oneOf("on", "off", "trace").byDefault("off").means("adds lines for developers");
    public static final Key SUBSYS =
            LOGGING.text("subsys").means("in a section logger_subsys: the part, such as TOTEM, that its keys are for");
    public static final Key TO_FILE = LOGGING.text("to_file").oneOf("yes", "no").means("older name of to_logfile");
    public static final Key SYSLOG_LEVEL =
            LOGGING.text("syslog_level").range("emerg to debug").means("older name of syslog_priority");
    public static final Key TAGS = LOGGING.text("tags").ignored().means("no effect");

    public static final Key MOVE_TO_ROOT_CGROUP = SYSTEM.text("move_to_root_cgroup")
            .oneOf("yes", "no", "auto")
            .orRefused("Invalid system.move_to_root_cgroup")
            .byDefault("auto")
            .onReload(Reload.FIXED)
            .means("leaves its control group to get real-time scheduling; auto: if that fails otherwise");
    public static final Key ALLOW_KNET_HANDLE_FALLBACK = SYSTEM.text("allow_knet_handle_fallback")
            .flag(false)
            .orRefused("Invalid system.allow_knet_handle_fallback")
            .onReload(Reload.FIXED)
            .means("lets corosync do without the privileges that knet asks for");
    public static final Key SCHED_RR = SYSTEM.text("sched_rr")
            .flag(true)
            .orRefused("Invalid system.sched_rr value")
            .onReload(Reload.FIXED)
            .means("asks for real-time scheduling");
    public static final Key PRIORITY = SYSTEM.text("priority")
            .range("max, min, -20 to 19")
            .byDefault("0")
            .onReload(Reload.FIXED)
            .means("nice value, without real-time scheduling");
    public static final Key QB_IPC_TYPE = SYSTEM.text("qb_ipc_type")
            .oneOf("native", "shm", "socket")
            .orRefused("Invalid system.qb_ipc_type")
            .byDefault("native")
            .onReload(Reload.FIXED)
            .means("how local clients talk to the daemon; native is shm");
    public static final Key STATE_DIR = SYSTEM.text("state_dir")
            .byDefault(DefaultPaths.COROSYNC_STATE)
            .onReload(Reload.FIXED)
            .means("where the ring's sequence and recordings are kept");

    public static final Key WATCHDOG_TIMEOUT_S = RESOURCES
            .u32("watchdog_timeout")
            .unit("s")
            .range("2 to 120")
            .byDefault(6)
            .means("of corosync's watchdog; Quorate opens none");

    public static final Key WATCHDOG_DEVICE =
            RESOURCES.text("watchdog_device").ignored().means("no effect; Quorate opens no watchdog");

    public static final Key UID =
            UIDGID.text("uid").means("name or id of a user who may connect as a local client; may be repeated");
    public static final Key GID =
            UIDGID.text("gid").means("name or id of a group that may connect as a local client; may be repeated");

    public static final Key RECORDING = QUORATE.text("recording")
            .range("off, or a size with K, M or G from 1M to an eighth of the heap")
            .byDefault("16M")
            .onReload(Reload.STORED)
            .means("Quorate's own: memory of the flight recorder");

    private ProcessKeys() {}
}
