package org.quorate.management.api;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A path such as {@code /nodes/{node}/tasks}. A name in braces stands for one segment that is not empty, and a final {@code *} for any
 * rest of the path.
 */
public final class PathTemplate {
    private final String text;
    private final Pattern pattern;

    private PathTemplate(String text, String ending) {
        this.text = text;
        String quoted = Pattern.quote(text.replaceFirst("\\*$", ""));
        this.pattern = Pattern.compile(
                quoted.replaceAll("\\{(\\w+)}", "\\\\E(?<$1>[^/]+)\\\\Q") + (text.endsWith("*") ? "(?s:.*)" : ending));
    }

    public static PathTemplate exactly(String text) {
        return new PathTemplate(text, "");
    }

    /** Returns a template that also matches with one slash appended, as the paths of Proxmox's API do. */
    public static PathTemplate withOptionalSlash(String text) {
        return new PathTemplate(text, "/?");
    }

    /** Returns the values of the named segments, if the decoded path matches. */
    public Optional<Map<String, String>> match(String path) {
        Matcher matcher = pattern.matcher(path);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Map<String, String> segments = new HashMap<>();
        pattern.namedGroups().keySet().forEach(name -> segments.put(name, matcher.group(name)));
        return Optional.of(segments);
    }

    @Override
    public String toString() {
        return text;
    }
}
