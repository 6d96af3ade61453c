package org.quorate.ha.daemons.ocf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.host.OcfParameterHistory;
import org.quorate.posix.file.DurableFile;

/**
 * The files from which the script {@code ocf-agent} learns about the OCF resources that may run here. A definition has one variable of the
 * agent's environment on each line. The script deletes a resource's files when the agent's stop has succeeded.
 */
record OcfDefinitions(Path directory) {
    /** The definitions of this machine. */
    static final OcfDefinitions LOCAL = new OcfDefinitions(OcfParameterHistory.LOCAL.directory());

    /**
     * Returns whether the agent's stop has yet to succeed. An empty cgroup proves nothing for any agent, because it may have mounted a
     * disk, or handed its work to a daemon such as libvirtd.
     */
    boolean mayRun(String name) {
        return !Files.notExists(directory.resolve(name));
    }

    /**
     * Announces a very short timeout to the next stop of a resource that is being contained. Agents such as VirtualDomain then use force
     * at once, instead of beginning a clean shutdown that the watchdog would end. It does nothing if the resource has stopped.
     */
    void skipCleanStop(String name) throws IOException {
        try {
            Files.writeString(directory.resolve(name), "QUORATE_CONTAINED=1\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            if (mayRun(name)) {
                throw e;
            }
        }
    }

    /** Records that the resource is about to be started. */
    void recordStart(Resource resource, long token) throws IOException {
        define(resource, token == 0 ? "" : "QUORATE_FENCING_TOKEN=" + token + "\n");
    }

    /** Records that the resource was found here. The start of its unit then leaves it as it is. */
    void recordAdoption(Resource resource) throws IOException {
        define(resource, "QUORATE_ADOPTED=1\n");
    }

    private synchronized void define(Resource resource, String furtherVariables) throws IOException {
        String name = ServiceIds.name(resource.sid());
        new OcfParameterHistory(directory)
                .add(name, resource.options().parameters().values());
        write(name, definition(resource) + furtherVariables);
    }

    /** The times have a file of their own, because they can change, and a rewrite could bring back a definition that a stop has deleted. */
    void recordTimes(Resource resource, ActionTimeouts timeouts) throws IOException {
        String file = ServiceIds.name(resource.sid()) + ".times";
        String line = timeouts.start().toSeconds() + " " + timeouts.stop().toSeconds() + " "
                + resource.options().checkIntervalSeconds() + "\n";
        if (!read(file).equals(line)) {
            write(file, line);
        }
    }

    private String read(String file) throws IOException {
        try {
            return Files.readString(directory.resolve(file), ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return "";
        }
    }

    private synchronized void write(String file, String text) throws IOException {
        Files.createDirectories(directory);
        DurableFile.replace(directory.resolve(file), SurrogateEscape.encode(text), "rw-------");
    }

    /** The configuration allows no line break in a value. */
    static String definition(Resource resource) {
        String agent = resource.options().agent();
        int colon = agent.indexOf(':');
        StringBuilder text = new StringBuilder();
        text.append("OCF_RESOURCE_PROVIDER=")
                .append(agent, 0, Math.max(0, colon))
                .append('\n');
        text.append("OCF_RESOURCE_TYPE=").append(agent.substring(colon + 1)).append('\n');
        resource.options()
                .parameters()
                .forEach((name, value) -> text.append("OCF_RESKEY_")
                        .append(name)
                        .append('=')
                        .append(value)
                        .append('\n'));
        return text.toString();
    }
}
