package org.quorate.clusterfs.rrd;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of one timestamp for one RRD file.
 *
 * @param file the path relative to the RRD directory
 * @param format the format of the file
 * @param values the timestamp and its values, in the syntax of {@code rrdtool update}
 */
public record RrdSample(String file, RrdFormat format, String values) {
    /** The form of a key: its pattern, and how many live values, which are not archived, precede the timestamp. */
    private record Form(Pattern key, RrdFormat format, int live, boolean old) {
        static Form of(String key, RrdFormat format, int live, boolean old) {
            return new Form(Pattern.compile(key), format, live, old);
        }
    }

    /**
     * Matches a name that is valid text, cannot escape its directory, and has no characters that are special to the RRD
     * programs.
     */
    private static final String NAME = "(?!\\.{1,2}(?:/|$))[^/\\s\\p{Cntrl}\"'\\\\\uD800-\uDFFF]+";

    private static final String VERSION = "([^/]*)/";
    private static final List<Form> FORMS = List.of(
            Form.of("pve2-node/()(" + NAME + ")", RrdFormat.NODE, 2, true),
            Form.of("pve-node-" + VERSION + "(" + NAME + ")", RrdFormat.NODE, 2, false),
            Form.of("pve2\\.3-vm/()(" + NAME + ")", RrdFormat.GUEST, 4, true),
            Form.of("pve-vm-" + VERSION + "(" + NAME + ")", RrdFormat.GUEST, 4, false),
            Form.of("pve2-storage/()(" + NAME + "/" + NAME + ")", RrdFormat.STORAGE, 0, true),
            Form.of("pve-storage-" + VERSION + "(" + NAME + "/" + NAME + ")", RrdFormat.STORAGE, 0, false));

    private static final String OWN_VERSION = "9.0";
    /** The number of columns that versions before 9.0 did not have. */
    private static final int YOUNGER_COLUMNS = 7;

    private static final Pattern VALUES = Pattern.compile("[-+.:0-9A-Za-z]*");
    private static final String UNKNOWN = "U";

    /**
     * Parses a status key and its value.
     *
     * @param name the key without {@code rrd/}
     * @param text the value: live values, the timestamp and the archived values, separated by colons
     * @return null if the key has none of the known forms
     */
    public static @Nullable RrdSample of(String name, String text) {
        for (Form form : FORMS) {
            Matcher matcher = form.key().matcher(name);
            if (matcher.matches()) {
                return new RrdSample(
                        form.format().directory() + "/" + matcher.group(2),
                        form.format(),
                        values(form, matcher.group(1), text));
            }
        }
        return null;
    }

    private static String values(Form form, String version, String text) {
        List<String> all = Arrays.asList(text.split(":", -1));
        List<String> kept = all.subList(Math.min(form.live(), all.size()), all.size());
        if (form.old()) {
            int younger = form.format() == RrdFormat.STORAGE ? 0 : YOUNGER_COLUMNS;
            kept = Stream.concat(kept.stream(), Collections.nCopies(younger, UNKNOWN).stream())
                    .toList();
        } else if (!version.equals(OWN_VERSION)) {
            kept = kept.subList(0, Math.min(kept.size(), form.format().columns() + 1));
        }
        return String.join(":", kept);
    }

    /** Returns this sample for the file that Proxmox VE 8 reads, without the columns that it does not have. */
    public RrdSample forVe8() {
        RrdFormat old = format.ofVe8();
        return new RrdSample(
                old.directory() + file.substring(file.indexOf('/')),
                old,
                Stream.of(values.split(":", -1)).limit(old.columns() + 1L).collect(Collectors.joining(":")));
    }

    /**
     * Returns whether there is a timestamp with values, in characters that can occur in numbers. The RRD programs
     * report any other error.
     */
    public boolean isWellFormed() {
        return values.contains(":") && VALUES.matcher(values).matches();
    }
}
