package org.quorate.management.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterSchema;
import org.quorate.management.PropertyString;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.spi.FileAccess;

/** A property string in datacenter.cfg that restricts what Quorate may do (spec 70 §3.7). */
public record DatacenterSetting(String key, ParameterSchema properties) {
    private static final Path FILE = EtcPve.ROOT.resolve(DatacenterConfig.PATH);

    /** Returns the properties. It throws unless it understands all of them, because it would otherwise lift a restriction. */
    public ValidatedParameters read(FileAccess files) throws IOException {
        Pattern meant = Pattern.compile("(?i)^[^\\w#]*" + key.replace("-", ".?") + "(?![\\w-])");
        String value = "";
        for (String line : files.text(FILE).lines().filter(meant.asPredicate()).toList()) {
            value = DatacenterConfig.parse(line, _ -> {}).values().get(key);
            if (value == null) {
                throw refusal("its line must begin with '" + key + ":'");
            }
        }
        Map<String, String> values = PropertyString.parse(value, "");
        Map<String, String> objections = properties.validate(values);
        if (!objections.isEmpty()) {
            throw refusal(objections.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .collect(Collectors.joining("; ")));
        }
        return properties.check(values);
    }

    private OperationException refusal(String reason) {
        return new OperationException("cannot apply '" + key + "' in " + FILE + " - " + reason
                + ". Correct the line, or use Proxmox VE's own tools if they know it.");
    }
}
