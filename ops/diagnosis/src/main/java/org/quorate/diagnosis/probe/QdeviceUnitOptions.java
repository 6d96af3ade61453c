package org.quorate.diagnosis.probe;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.quorate.qdevice.QdeviceAdvancedSettings;

/** The options that the unit of a QDevice or of qnetd takes from its file in {@code /etc/default}. */
record QdeviceUnitOptions(String line) {
    static QdeviceUnitOptions of(String unit) {
        return new QdeviceUnitOptions(ProcAndSysFiles.text(Path.of("/etc/default", unit))
                .lines()
                .filter(each -> each.matches("\\s*COROSYNC_\\w+_OPTIONS=.*"))
                .reduce("", (_, last) -> last.substring(last.indexOf('=') + 1).replaceAll("[\"']", " ")));
    }

    /** Returns the value of an advanced setting, which is given with {@code -S}. */
    String setting(QdeviceAdvancedSettings defaults, String name) {
        return last("(?:-S\\s*|,)" + name + "=([^,\\s]+)", defaults.text(name));
    }

    String option(char letter, String otherwise) {
        return last("(?:^|\\s)-[46df]*" + letter + "\\s*(\\S+)", otherwise);
    }

    private String last(String pattern, String otherwise) {
        return Pattern.compile(pattern)
                .matcher(line)
                .results()
                .map(each -> each.group(1))
                .reduce(otherwise, (_, last) -> last);
    }
}
