package org.quorate.diagnosis.history;

import static org.quorate.diagnosis.history.EventSentence.change;
import static org.quorate.diagnosis.history.EventSentence.failure;
import static org.quorate.diagnosis.history.EventSentence.routine;
import static org.quorate.diagnosis.history.EventSentence.symptom;
import static org.quorate.diagnosis.history.EventSentence.warning;

import java.util.function.LongFunction;
import org.quorate.base.log.EventCode;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;

/** Words the events of the cluster file system and of the QDevice. */
final class ServiceSentences {
    private ServiceSentences() {}

    /**
     * Returns the sentence for an event of the kind {@link Kind#FILES} or {@link Kind#DEVICE}.
     *
     * @param where the names of the nodes that recorded it
     * @param names returns the name of a node by its id
     */
    static EventSentence of(LoggedEvent event, String where, LongFunction<String> names) {
        String who = name(event.kind()) + " on " + where;
        String text = event.text();
        return switch (EventCode.byId(event.cause()).orElse(EventCode.MESSAGE)) {
            case STARTED -> routine(who + " started");
            case STOPPED -> change(who + " was stopped");
            case LOCAL_MODE -> warning(who + " runs in local mode, in which changes to /etc/pve reach no other node");
            case READ_ONLY -> warning("/etc/pve became read-only on " + where);
            case WRITABLE -> routine("/etc/pve became writable on " + where);
            case STORE_FAILED -> failure(who + " began to refuse changes, because it could not store them: " + text);
            case PMXCFS_BLOCKED -> warning(who + " was blocked, and left its groups so that the others could write");
            case STORE_RECOVERED -> change(who + " could store changes again");
            case SYNCHRONIZED ->
                routine(who + " synchronized from " + (event.node() == 0 ? "another node" : names.apply(event.node()))
                        + " and received " + event.amount() + (event.amount() == 1 ? " entry" : " entries"));
            case CHANGES_LOST ->
                failure("The cluster's files replaced changes that only " + where + " had. They are saved in " + text
                        + ", and 'quorate fs conflicts' lists them");
            case DIVERGED ->
                failure(who + " found that the files of " + names.apply(event.node()) + " had diverged from its own");
            case CONF_INSTALLED -> change(who + " installed version " + event.amount() + " of corosync.conf");
            case CONF_REFUSED ->
                warning(who + " rejected a new configuration: " + text.replaceFirst(" \\(to fix: .*", ""));
            case QNETD_CONNECTED -> change(who + " connected to " + server(text));
            case QNETD_LOST -> warning(who + " lost " + server(text) + ": " + reason(text));
            case QNETD_UNREACHABLE -> warning(who + " could not connect to " + server(text) + ": " + reason(text));
            case VOTE_CAST -> change(where + " gained the QDevice's vote");
            case VOTE_WITHDRAWN -> warning(where + " lost the QDevice's vote");
            case HEURISTICS_PASSED -> change("The QDevice's heuristics passed again on " + where);
            case HEURISTICS_FAILED -> warning("The QDevice's heuristics began to fail on " + where);
            default ->
                ProblemSentences.of(text, who, names).orElseGet(() -> symptom(ProblemSentences.quoted(text, who)));
        };
    }

    /** Returns the name with which a sentence about the daemon that records events of this kind begins. */
    static String name(Kind kind) {
        return switch (kind) {
            case FILES -> "The cluster file system";
            case DEVICE -> "The QDevice";
            default -> "corosync";
        };
    }

    private static String server(String text) {
        String address = text.split(" ", 2)[0];
        return address.isEmpty() ? "its qnetd server" : "the qnetd server " + address;
    }

    /** Drops the beginning of a complaint that only repeats the sentence. */
    private static String reason(String text) {
        return text.substring(text.indexOf(' ') + 1)
                .replaceFirst("^(Lost the connection|Can't connect) to qnetd host\\.? (\\(-?\\d+\\): )?", "");
    }
}
