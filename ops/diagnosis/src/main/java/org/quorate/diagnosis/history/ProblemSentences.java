package org.quorate.diagnosis.history;

import static org.quorate.diagnosis.history.EventSentence.change;
import static org.quorate.diagnosis.history.EventSentence.failure;
import static org.quorate.diagnosis.history.EventSentence.routine;
import static org.quorate.diagnosis.history.EventSentence.symptom;
import static org.quorate.diagnosis.history.EventSentence.warning;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Words the common warnings and errors of corosync, pmxcfs and Quorate. It goes by their text, because corosync, pmxcfs and older releases
 * have no codes for them. If a line is reworded, it is merely quoted again.
 */
final class ProblemSentences {
    /** In the sentence, {who} is the daemon and its nodes, and {node}, {a} and {b} are the pattern's groups of these names. */
    private record Wording(Pattern line, EventSentence sentence) {
        Wording(String line, EventSentence sentence) {
            this(Pattern.compile(line + ".*", Pattern.DOTALL), sentence);
        }
    }

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(who|node|a|b)}");
    private static final String NODE = "(?<node>\\d{1,10})";

    private static final List<Wording> WORDINGS = List.of(
            new Wording("Killed by node " + NODE + " ?: (?<a>.*)", failure("{who} was ordered to exit by {node}: {a}")),
            new Wording(
                    "Received config version \\((?<a>\\d+)\\) is different than my config version \\((?<b>\\d+)\\)",
                    failure("{who} had version {b} of corosync.conf, but the other nodes had version {a}")),
            new Wording(
                    "Waiting for all cluster members. Current votes: (?<a>\\d+) expected_votes: (?<b>\\d+)",
                    warning(
                            "{who} withheld quorum until all nodes are present (wait_for_all); it had {a} of {b} votes")),
            new Wording(
                    "Quorum needs (?<a>\\d+) votes, because members with another config_version",
                    warning(
                            "{who} required {a} votes for quorum, because the members have different versions of corosync.conf")),
            new Wording("The quorum lease has expired", failure("{who} gave up quorum, because its lease had expired")),
            new Wording(
                    "FAILED TO RECEIVE",
                    failure("{who} left the ring, because it received the token but not the messages")),
            new Wording(
                    "Totem is unable to form a cluster",
                    failure("{who} could not form a ring, which usually means that a firewall drops its packets")),
            new Wording(
                    "No ring has formed within the consensus timeout. Evicting node " + NODE,
                    warning("{who} evicted {node}, which lost so many packets that no ring could form")),
            new Wording(
                    "Node " + NODE + " is forming a new ring, but answers at most half",
                    warning("{who} did not let {node} join, because it lost at least half of its packets")),
            new Wording(
                    "node " + NODE + " \\((?<a>\\S+) link (?<b>\\d)\\): no answer for",
                    symptom("{who} got no answer from {node} at {a} on link {b}")),
            new Wording(
                    "node " + NODE + " \\(.*\\) has not been in the ring for",
                    symptom("{who} was still missing {node}")),
            new Wording(
                    "node " + NODE + " \\(\\S+ link (?<a>\\d)\\): \\d+ (?<b>packets .*)",
                    warning("{who} dropped, from {node} on link {a}, {b}")),
            new Wording("(?<a>\\S+(?: port \\d+)?): \\d+ (?<b>packets .*)", warning("{who} dropped, from {a}, {b}")),
            new Wording(
                    "\\w+: (Digest does not match|Unable to finalize decrypt|Packet is too short)",
                    warning("{who} could not decrypt packets, because their sender has a different authkey or cipher")),
            new Wording(
                    "Message received from .* has bad magic number",
                    warning("{who} ignored packets from a sender with a different transport or encryption")),
            new Wording(
                    "(Message |Received ).*(too short|too long|wrong type|unsupported version|is corrupted|expected length)",
                    symptom("{who} ignored a malformed message")),
            new Wording(
                    "pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: (?<a>\\d+) bytes for host "
                            + NODE + " link (?<b>\\d)",
                    warning(
                            "{who} found that packets of {a} bytes do not reach {node} on link {b}, although the MTU allows them")),
            new Wording(
                    "pmtud: Aborting PMTUD process",
                    symptom("{who} could not measure the MTU of a link, because it kept changing")),
            new Wording(
                    "udp: Unable to open the socket of link (?<a>\\d) at (?<b>.*?)\\. The link",
                    failure("{who} could not open link {a} at {b}")),
            new Wording(
                    "udp: Unable to send on link (?<a>\\d): (?<b>.*)",
                    warning("{who} could not send on link {a}: {b}")),
            new Wording(
                    "\\d+ messages were not sent \\((?<a>.*?)\\): (?<b>.*)",
                    symptom("{who} could not send messages ({a}): {b}")),
            new Wording(
                    "transport: Failed to set socket buffer.*capped at (?<a>\\d+)",
                    symptom("{who} got socket buffers of only {a} bytes from the kernel")),
            new Wording(
                    "Process pause detected for \\d+ ms",
                    symptom("{who} discarded membership messages that had waited during a stall")),
            new Wording(
                    "Couldn't (store new ring id \\S+ to stable storage|create ringid file '.*'): (?<a>.*)",
                    failure("{who} could not store its ring id on disk: {a}")),
            new Wording(
                    "Another Corosync instance is already running", failure("{who} found another corosync running")),
            new Wording(
                    "Clients of corosync's library for \\S+ cannot connect \\((?<a>.*?)\\)",
                    failure("{who} could not open the sockets for its clients: {a}")),
            new Wording(
                    "Denied connection attempt from (?<a>\\d+):(?<b>\\d+)",
                    symptom("{who} refused a client of user {a} and group {b}")),
            new Wording(
                    "(parse|parser) error(?: in config)?: (?<a>.*)",
                    failure("{who} found an error in corosync.conf: {a}")),
            new Wording(
                    "Could not open (?<a>\\S*authkey\\S*): (?<b>.*)", failure("{who} could not read its key {a}: {b}")),
            new Wording(
                    "Modified entry '(?<a>.*?)' in corosync.conf",
                    warning("{who} needs a restart for the change of {a}")),
            new Wording(
                    "[nN]ew config has different address for link (?<a>\\d) \\(addr changed (?<b>.*?)\\)",
                    warning("{who} cannot change an address of link {a} {b} while it runs")),
            new Wording(
                    "Node " + NODE + " was shut down by sysadmin",
                    change("{who} learned that an operator shut down {node}")),
            new Wording(
                    "((cpg|quorum|cmap)_(initialize|dispatch|leave) failed|can't initialize service)",
                    routine("{who} had no connection to corosync")),
            new Wording(
                    "ignore sync request from wrong member " + NODE,
                    routine(
                            "{who} ignored a request to synchronize that {node} had sent before the last change of members")),
            new Wording(
                    "cpg_(join|send_message) (failed|retr)",
                    symptom("{who} could not get a request through to corosync")),
            new Wording(
                    "wrong checksum ",
                    warning("{who} found that its files differ from another node's, and synchronized again")),
            new Wording(
                    "(leaving CPG group|.* - trigger resync)",
                    symptom("{who} left its process group in order to synchronize again")),
            new Wording(
                    "returned (?<a>E[A-Z]+) to \\d+ (waiting )?requests.*?: (?<b>.*)",
                    symptom("{who} failed waiting writes with {a}: {b}")),
            new Wording(
                    "The (?<a>disk.*?) hangs or is very slow: an access to (?<b>.*?) has been",
                    warning("{who} was waiting for the {a}, which holds {b}")),
            new Wording(
                    "The (?<a>disk.*?) responds again: .* took (?<b>\\d+ s)",
                    change("{who} got an answer from the {a} after {b}")),
            new Wording(
                    "udp: The interface (?<a>\\S+) of link (?<b>\\d) does not send",
                    warning("{who} found that {a} does not send the packets of link {b}")),
            new Wording(
                    "this process was evicted from the group",
                    change("{who} was running again after its eviction, and began to rejoin")),
            new Wording(
                    "Evicting pmxcfs .*?: node " + NODE,
                    warning("{who} evicted its unresponsive pmxcfs, for which {node} was waiting")),
            new Wording("detected duplicate VMID (?<a>\\d+)", warning("{who} found two guests with the id {a}")));

    /** These lines only continue or repeat the line before them. */
    private static final Pattern SEQUEL =
            Pattern.compile("pmtud: This can be caused by .*|Forcing into GATHER state|at \\S+\\(.*\\)");

    private ProblemSentences() {}

    static boolean isSequel(String line) {
        return SEQUEL.matcher(line).matches();
    }

    /**
     * Returns the sentence for a known line.
     *
     * @param who the daemon and its nodes, as in "corosync on pvhp1"
     * @param names returns the name of a node by its id
     */
    static Optional<EventSentence> of(String line, String who, LongFunction<String> names) {
        for (Wording wording : WORDINGS) {
            Matcher parts = wording.line.matcher(line);
            if (parts.matches()) {
                String text = PLACEHOLDER
                        .matcher(wording.sentence.text().replaceFirst("\\.$", ""))
                        .replaceAll(placeholder -> Matcher.quoteReplacement(
                                switch (placeholder.group(1)) {
                                    case "who" -> who;
                                    case "node" -> names.apply(Long.parseLong(parts.group("node")));
                                    default -> parts.group(placeholder.group(1));
                                }));
                return Optional.of(
                        new EventSentence(wording.sentence.severity(), wording.sentence.isSignificant(), text));
            }
        }
        return Optional.empty();
    }

    /** Returns the sentence for an unknown line. */
    static String quoted(String line, String who) {
        return who + " reported a problem: \"" + line + '"';
    }
}
