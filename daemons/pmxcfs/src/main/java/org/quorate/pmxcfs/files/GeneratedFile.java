package org.quorate.pmxcfs.files;

import java.util.Map;
import java.util.function.Function;
import org.quorate.base.wire.SurrogateEscape;

/**
 * A top-level file whose content is generated on access (spec 60 §6.5).
 *
 * @param permissions the mode bits
 * @param text generates the content, which must not be modified
 */
record GeneratedFile(int permissions, Function<FileService.View, byte[]> text) {
    static final String DEBUG = ".debug";

    private static final int READABLE = 0440;
    private static final int WRITABLE = 0640;

    static Map<String, GeneratedFile> all(DebugSwitch debug) {
        return Map.of(
                ".version",
                new GeneratedFile(READABLE, view -> view.texts().versions()),
                ".members",
                new GeneratedFile(READABLE, view -> view.texts().members(view.quorate())),
                ".vmlist",
                new GeneratedFile(READABLE, view -> view.texts().guests()),
                ".clusterlog",
                readable(view -> view.status().clusterLogText()),
                ".rrd",
                readable(view -> view.status().rrdText(view.elapsed())),
                DEBUG,
                new GeneratedFile(WRITABLE, view -> SurrogateEscape.encode(debug.isOn() ? "1\n" : "0\n")));
    }

    private static GeneratedFile readable(Function<FileService.View, String> text) {
        return new GeneratedFile(READABLE, text.andThen(SurrogateEscape::encode));
    }
}
