package org.quorate.diagnosis.requirement;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.PreflightFacts;

/** A listening socket with the processes that have it. */
record Listener(PreflightFacts.Port port, List<String> pids) {
    /** A JVM shows its IPv4 addresses with the prefix {@code ::ffff:}. */
    private static final Pattern SOCKET =
            Pattern.compile("(?m)^(tcp|udp) +\\S+ +\\d+ +\\d+ +\\[?(?:::ffff:)?([^\\s\\]%]+)\\S*:(\\d{1,5}) (.*)");

    private static final Pattern HOLDER = Pattern.compile("\\(\"(.*?)\",pid=(\\d+)");
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    /** Parses the output of {@code ss -Hlntup}, and leaves out the UDP ports of clients. */
    static List<Listener> parse(String output) {
        return SOCKET.matcher(output)
                .results()
                .map(Listener::of)
                .filter(each -> each.port.protocol().equals("tcp") || each.port.number() < FIRST_EPHEMERAL_PORT)
                .toList();
    }

    private static Listener of(MatchResult line) {
        List<MatchResult> holders = HOLDER.matcher(line.group(4)).results().toList();
        return new Listener(
                new PreflightFacts.Port(
                        line.group(1),
                        line.group(2),
                        Integer.parseInt(line.group(3)),
                        holders.isEmpty() ? "" : holders.getFirst().group(1)),
                holders.stream().map(holder -> holder.group(2)).toList());
    }

    boolean isOfSocketUnit() {
        return pids.contains("1");
    }
}
