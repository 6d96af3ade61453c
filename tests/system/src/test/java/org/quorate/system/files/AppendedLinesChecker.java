package org.quorate.system.files;

import static org.quorate.system.files.FileGuaranteeViolation.Kind.ACKNOWLEDGED_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.APPENDS_OUT_OF_ORDER;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.APPLIED_TWICE;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.READ_WENT_BACK;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.REFUSED_CALL_TOOK_EFFECT;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.SEEN_CHANGE_LOST;
import static org.quorate.system.files.FileGuaranteeViolation.Kind.TORN_CONTENT;
import static org.quorate.system.files.RecordedFileCall.Kind.APPEND;
import static org.quorate.system.files.RecordedFileCall.Kind.READ_LOG;
import static org.quorate.system.files.RecordedFileCall.Kind.WRITE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a file to which each call adds a unique line, by an append or at an offset of its own. Nothing is ever overwritten, so a lost
 * change cannot hide behind a later one, and every read of a log must be a prefix of its final content.
 */
final class AppendedLinesChecker {
    private final String path;
    private final String content;
    private final List<FileGuaranteeViolation> found;
    private final Map<String, RecordedFileCall> writes = new LinkedHashMap<>();
    private final List<RecordedFileCall> reads = new ArrayList<>();
    /** The offset after each call's line in the final content, in the order of the file. */
    private final Map<RecordedFileCall, Integer> ends = new LinkedHashMap<>();

    private AppendedLinesChecker(String path, String content, List<FileGuaranteeViolation> found) {
        this.path = path;
        this.content = content;
        this.found = found;
    }

    static void check(FilesHistory history, List<FileGuaranteeViolation> found) {
        history.byTarget(WRITE).forEach((path, calls) -> {
            // A write that took no effect leaves a hole in front of later ones.
            String content = history.tree().getOrDefault(path, "").replace("\0", "");
            new AppendedLinesChecker(path, content, found).checkContent(calls);
        });
        history.byTarget(APPEND, READ_LOG).forEach((path, calls) -> {
            AppendedLinesChecker log =
                    new AppendedLinesChecker(path, history.tree().getOrDefault(path, ""), found);
            log.checkContent(calls);
            log.checkOrder();
            log.checkReads();
        });
    }

    private void checkContent(List<RecordedFileCall> calls) {
        for (RecordedFileCall call : calls) {
            if (call.kind().isChange()) {
                writes.put(call.value() + "\n", call);
            } else if (call.isAcknowledged()) {
                reads.add(call);
            }
        }
        int end = 0;
        for (String line : lines(content)) {
            end += line.length();
            RecordedFileCall write = writes.get(line);
            if (write == null) {
                report(TORN_CONTENT, path + " has the line " + RecordedFileCall.quote(line) + ", which nobody wrote");
            } else if (ends.putIfAbsent(write, end) != null) {
                report(APPLIED_TWICE, write.toString());
            } else if (!write.mayTakeEffect()) {
                report(REFUSED_CALL_TOOK_EFFECT, write.toString());
            }
        }
        writes.values().stream()
                .filter(write -> write.isAcknowledged() && !ends.containsKey(write))
                .forEach(write -> report(ACKNOWLEDGED_CHANGE_LOST, write.toString()));
    }

    /** Splits a text after each newline. */
    private static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        for (int start = 0; start < text.length(); ) {
            int newline = text.indexOf('\n', start);
            int end = newline < 0 ? text.length() : newline + 1;
            lines.add(text.substring(start, end));
            start = end;
        }
        return lines;
    }

    private void checkOrder() {
        RecordedFileCall latest = null;
        for (RecordedFileCall append : ends.keySet()) {
            if (latest != null && append.isAcknowledged() && append.precedes(latest)) {
                report(APPENDS_OUT_OF_ORDER, latest + " is in front of " + append);
            }
            if (latest == null || append.beginNanos() > latest.beginNanos()) {
                latest = append;
            }
        }
    }

    private void checkReads() {
        Map<RecordedFileCall, Integer> shown = new HashMap<>(ends);
        shown.keySet().removeIf(append -> !append.isAcknowledged());
        reads.forEach(read -> shown.put(read, read.value().length()));
        for (RecordedFileCall read : reads) {
            String seen = read.value();
            if (!content.startsWith(seen) || !(seen.isEmpty() || seen.endsWith("\n"))) {
                reportDivergent(read);
            }
            shown.entrySet().stream()
                    .filter(earlier -> earlier.getValue() > seen.length()
                            && earlier.getKey().node() == read.node()
                            && earlier.getKey().precedes(read))
                    .findAny()
                    .ifPresent(earlier -> report(READ_WENT_BACK, read + " after " + earlier.getKey()));
        }
    }

    private void reportDivergent(RecordedFileCall read) {
        int offset = 0;
        for (String line : lines(read.value())) {
            if (!writes.containsKey(line)) {
                report(TORN_CONTENT, read + " has the line " + RecordedFileCall.quote(line) + ", which nobody wrote");
                return;
            }
            if (!content.startsWith(line, offset)) {
                report(SEEN_CHANGE_LOST, read + " has " + writes.get(line) + " at " + offset + ", the final log not");
                return;
            }
            offset += line.length();
        }
    }

    private void report(FileGuaranteeViolation.Kind kind, String evidence) {
        found.add(new FileGuaranteeViolation(kind, evidence));
    }
}
