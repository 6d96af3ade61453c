package org.quorate.totem;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.DOWNCHECK_MS;
import static org.quorate.config.key.TotemKeys.FAIL_RECV_CONST;
import static org.quorate.config.key.TotemKeys.HEARTBEAT_FAILURES_ALLOWED;
import static org.quorate.config.key.TotemKeys.HOLD_MS;
import static org.quorate.config.key.TotemKeys.JOIN_MS;
import static org.quorate.config.key.TotemKeys.MAX_MESSAGES;
import static org.quorate.config.key.TotemKeys.MAX_NETWORK_DELAY_MS;
import static org.quorate.config.key.TotemKeys.MERGE_MS;
import static org.quorate.config.key.TotemKeys.MISS_COUNT_CONST;
import static org.quorate.config.key.TotemKeys.RETRANSMITS_BEFORE_LOSS;
import static org.quorate.config.key.TotemKeys.SEND_JOIN_MS;
import static org.quorate.config.key.TotemKeys.SEQNO_UNCHANGED_CONST;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_RETRANSMIT_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_WARNING_PERCENT;
import static org.quorate.config.key.TotemKeys.WINDOW_SIZE;

import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.TotemParameters;

/** Writes the log lines of the TOTEM subsystem (spec 20 §11). */
final class TotemLog {
    private final Log log;

    TotemLog(Log log) {
        this.log = log;
    }

    boolean isDebug() {
        return log.isEnabled(LogSubsystem.TOTEM, Level.DEBUG);
    }

    boolean isTrace() {
        return log.isEnabled(LogSubsystem.TOTEM, Level.TRACE);
    }

    void error(String template, Object... arguments) {
        log.log(LogSubsystem.TOTEM, Level.ERROR, template, arguments);
    }

    void warning(String template, Object... arguments) {
        log.log(LogSubsystem.TOTEM, Level.WARNING, template, arguments);
    }

    void notice(EventData data, String template, Object... arguments) {
        log.log(data, LogSubsystem.TOTEM, Level.NOTICE, template, arguments);
    }

    void debug(String template, Object... arguments) {
        if (isDebug()) {
            log.log(LogSubsystem.TOTEM, Level.DEBUG, template, arguments);
        }
    }

    void trace(String template, Object... arguments) {
        log.log(LogSubsystem.TOTEM, Level.TRACE, template, arguments);
    }

    void mainWarning(String template, Object... arguments) {
        log.log(LogSubsystem.MAIN, Level.WARNING, template, arguments);
    }

    void mainDebug(String template, Object... arguments) {
        log.log(LogSubsystem.MAIN, Level.DEBUG, template, arguments);
    }

    /** Logs the effective parameters, at startup and after a change. */
    void parameters(TotemParameters p, int effectiveMtu, boolean starting) {
        debug("Token Timeout (%d ms) retransmit timeout (%d ms)", p.get(TOKEN_MS), p.get(TOKEN_RETRANSMIT_MS));
        int warningMs = tokenWarningMs(p);
        if (warningMs > 0) {
            debug("Token warning every %d ms (%d%% of Token Timeout)", warningMs, p.get(TOKEN_WARNING_PERCENT));
            if (warningMs < p.get(TOKEN_RETRANSMIT_MS)) {
                debug(
                        "The token warning interval (%d ms) is less than the token retransmit timeout (%d ms) which can"
                                + " lead to spurious token warnings. Consider increasing the token_warning parameter.",
                        warningMs, p.get(TOKEN_RETRANSMIT_MS));
            }
        } else {
            debug("Token warnings disabled");
        }
        debug(
                "token hold (%d ms) retransmits before loss (%d retrans)",
                p.get(HOLD_MS), p.get(RETRANSMITS_BEFORE_LOSS));
        debug(
                "join (%d ms) send_join (%d ms) consensus (%d ms) merge (%d ms)",
                p.get(JOIN_MS), p.get(SEND_JOIN_MS), p.get(CONSENSUS_MS), p.get(MERGE_MS));
        debug("downcheck (%d ms) fail to recv const (%d msgs)", p.get(DOWNCHECK_MS), p.get(FAIL_RECV_CONST));
        debug(
                "seqno unchanged const (%d rotations) Maximum network MTU %d",
                p.get(SEQNO_UNCHANGED_CONST), effectiveMtu);
        debug(
                "window size per rotation (%d messages) maximum messages per rotation (%d messages)",
                p.get(WINDOW_SIZE), p.get(MAX_MESSAGES));
        debug("missed count const (%d messages)", p.get(MISS_COUNT_CONST));
        if (starting) {
            debug("send threads (%d threads)", 0);
        }
        debug("heartbeat_failures_allowed (%d)", p.get(HEARTBEAT_FAILURES_ALLOWED));
        debug("max_network_delay (%d ms)", p.get(MAX_NETWORK_DELAY_MS));
        if (starting) {
            heartbeat(p);
        }
    }

    private void heartbeat(TotemParameters p) {
        if (p.get(HEARTBEAT_FAILURES_ALLOWED) == 0) {
            debug("HeartBeat is Disabled. To enable set heartbeat_failures_allowed > 0");
            return;
        }
        int timeoutMs = heartbeatMs(p);
        if (timeoutMs < p.get(TOKEN_MS)) {
            debug("total heartbeat_timeout (%d ms)", timeoutMs);
            return;
        }
        debug("total heartbeat_timeout (%d ms) is not less than token timeout (%d ms)", timeoutMs, p.get(TOKEN_MS));
        debug("heartbeat_timeout = heartbeat_failures_allowed * token_retransmit_timeout + max_network_delay");
        debug("heartbeat timeout should be less than the token timeout. Heartbeat is disabled!!");
    }

    /** Returns the interval of token warnings in ms, or 0 if they are disabled. */
    static int tokenWarningMs(TotemParameters p) {
        return (int) ((long) p.get(TOKEN_MS) * p.get(TOKEN_WARNING_PERCENT) / 100);
    }

    private static int heartbeatMs(TotemParameters p) {
        return p.get(HEARTBEAT_FAILURES_ALLOWED) * p.get(TOKEN_RETRANSMIT_MS) + p.get(MAX_NETWORK_DELAY_MS);
    }

    /** Returns the heartbeat timeout in ms, or 0 if the heartbeat is disabled (spec 20 §9.1). */
    static int effectiveHeartbeatMs(TotemParameters p) {
        int timeoutMs = p.get(HEARTBEAT_FAILURES_ALLOWED) == 0 ? 0 : heartbeatMs(p);
        return timeoutMs < p.get(TOKEN_MS) ? timeoutMs : 0;
    }

    /**
     * Logs that a node has crashed or is evicted.
     *
     * @param reason the text that follows, for example, "node 3"
     */
    void departure(EventCode code, int nodeId, String reason) {
        notice(
                EventData.of(code).withNode(nodeId),
                "A processor failed, forming new configuration: node %s %s.",
                Integer.toUnsignedString(nodeId),
                reason);
    }
}
