package org.quorate.host;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An action in the metadata of a resource agent or a fence agent. This uses no XML parser, because the runtime has none, and because a
 * flaw in a description must not hide the actions.
 *
 * @param tag the start tag of the element {@code action}
 */
public record AgentAction(String tag) {
    private static final Pattern NOT_MARKUP = Pattern.compile("<!--.*?-->|<!\\[CDATA\\[.*?]]>", Pattern.DOTALL);
    private static final Pattern TAG = Pattern.compile("<action\\s[^>]*>");

    /** Returns the actions in an agent's output, which need not be XML. */
    public static List<AgentAction> listedIn(String metadata) {
        return TAG.matcher(NOT_MARKUP.matcher(metadata).replaceAll(""))
                .results()
                .map(match -> new AgentAction(match.group()))
                .toList();
    }

    public String name() {
        return attribute("name");
    }

    /** Returns the stripped value of an attribute, which is empty if it is missing. */
    public String attribute(String name) {
        Matcher value = Pattern.compile("\\s" + Pattern.quote(name) + "\\s*=\\s*([\"'])(.*?)\\1")
                .matcher(tag);
        return value.find() ? value.group(2).strip() : "";
    }
}
