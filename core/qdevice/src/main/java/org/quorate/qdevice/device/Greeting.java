package org.quorate.qdevice.device;

import java.util.EnumSet;
import java.util.Set;
import org.quorate.qdevice.wire.Coded;
import org.quorate.qdevice.wire.Option;
import org.quorate.qdevice.wire.Options;
import org.quorate.qdevice.wire.ReplyError;
import org.quorate.qdevice.wire.TlsMode;

/** Checks whether the QDevice is compatible with the capabilities that qnetd announces (spec 80 §3.2, §3.4). */
final class Greeting {
    private Greeting() {}

    static boolean agreesOnTls(Options reply, TlsMode own) throws Breach {
        Breach.unlessItHas(reply, Option.TLS, Option.CLIENT_CERTIFICATE_REQUIRED);
        TlsMode theirs = reply.constant(Option.TLS, TlsMode.class);
        Set<TlsMode> both = EnumSet.of(own, theirs);
        Breach.unless(
                !both.equals(EnumSet.of(TlsMode.UNSUPPORTED, TlsMode.REQUIRED)),
                "Incompatible tls configuration (server " + theirs.code() + " client " + own.code() + ')');
        return !both.contains(TlsMode.UNSUPPORTED);
    }

    static void requireAdmission(Options reply, DeviceSettings settings, boolean hasHeuristics) throws Breach {
        Breach.unlessItHas(reply, Option.ERROR);
        long error = reply.number(Option.ERROR);
        if (error != ReplyError.NONE.code()) {
            String passing = switch (Coded.find(ReplyError.class, error).orElse(ReplyError.INTERNAL)) {
                case DUPLICATE_NODE_ID -> "Duplicate node id";
                case TIE_BREAKER_DIFFERS -> "Configured tie-breaker differs in cluster. This";
                case ALGORITHM_DIFFERS -> "Configured algorithm differs in cluster. This";
                default -> "";
            };
            throw new Breach(
                    "Received init reply message with error code " + error + ". Disconnecting from server"
                            + (passing.isEmpty()
                                    ? ""
                                    : ". " + passing
                                            + " may be result of server not yet accepted this node disconnect. Retry again."),
                    passing.isEmpty());
        }
        Breach.unlessItHas(
                reply,
                Option.MAX_REQUEST_BYTES,
                Option.MAX_REPLY_BYTES,
                Option.SUPPORTED_MESSAGES,
                Option.SUPPORTED_OPTIONS,
                Option.SUPPORTED_ALGORITHMS);
        long takes = reply.number(Option.MAX_REQUEST_BYTES);
        long sends = reply.number(Option.MAX_REPLY_BYTES);
        int least = settings.advanced.number("net_min_msg_send_size");
        int most = settings.advanced.number("net_max_msg_receive_size");
        Breach.unless(
                takes >= least,
                "Server accepts maximum " + takes + " bytes message but this client minimum is " + least + " bytes.");
        Breach.unless(
                sends <= most,
                "Server may send message up to " + sends + " bytes message but this client maximum is " + most
                        + " bytes.");
        Breach.unless(
                reply.lists(Option.SUPPORTED_ALGORITHMS, settings.algorithm),
                "Server doesn't support required decision algorithm");
        Breach.unless(
                !hasHeuristics || reply.lists(Option.SUPPORTED_OPTIONS, Option.HEURISTICS),
                "Heuristics are enabled but not supported by server");
    }
}
