package org.quorate.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.posix.file.DurableFile;

/**
 * The values of all parameters with which each OCF resource has run on this machine since its boot. The doctor quotes the journal of this
 * boot, in which an agent may have repeated a password that the operator has changed since.
 */
public record OcfParameterHistory(Path directory) {
    public static final OcfParameterHistory LOCAL = new OcfParameterHistory(Path.of("/run/quorate/ha/ocf"));

    /** Adds values, which must not contain a line break. */
    public void add(String name, Collection<String> values) throws IOException {
        Set<String> all = of(name);
        if (all.addAll(values)) {
            Files.createDirectories(directory);
            DurableFile.replace(file(name), SurrogateEscape.encode(String.join("\n", all) + '\n'), "rw-------");
        }
    }

    /** Returns the values. A user other than root gets none, and can only quote a journal that this user may read anyway. */
    public Set<String> of(String name) throws IOException {
        String text = Files.isReadable(file(name)) ? SurrogateEscape.decode(Files.readAllBytes(file(name))) : "";
        return new TreeSet<>(text.lines().toList());
    }

    private Path file(String name) {
        return directory.resolve(name + ".used");
    }
}
