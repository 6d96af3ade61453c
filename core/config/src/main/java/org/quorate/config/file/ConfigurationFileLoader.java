package org.quorate.config.file;

import java.util.List;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;

/** Loads a corosync.conf and the {@code uidgid.d} directory next to it into one map (spec 50 §1, §3). */
public final class ConfigurationFileLoader {
    private ConfigurationFileLoader() {}

    /**
     * Reads the files into a map.
     *
     * @param path the path of the main file
     * @return a new map with the keys that the files configure
     * @throws ConfSyntaxException if a file cannot be read or parsed
     */
    public static Cmap load(String path, HostEnvironment host) throws ConfSyntaxException {
        Cmap map = new Cmap();
        new ConfToCmapParser(path, map, host).store(contentOf(path, host));
        for (String file : uidGidFiles(path, host)) {
            UidGidParser.storeFile(file, contentOf(file, host), map, host);
        }
        return map;
    }

    static List<String> uidGidFiles(String path, HostEnvironment host) {
        int slash = path.lastIndexOf('/');
        String directory = (slash < 0 ? "." : path.substring(0, slash)) + "/uidgid.d";
        return host.listFiles(directory).stream()
                .sorted()
                .map(name -> directory + '/' + name)
                .toList();
    }

    static byte[] contentOf(String path, HostEnvironment host) throws ConfSyntaxException {
        return switch (host.read(path)) {
            case FileReadResult.Content content -> content.bytes();
            case FileReadResult.NotOpened failed ->
                throw ConfSyntaxException.unreadable(path, failed.error().text());
            // corosync reads lines until it gets none, so it treats a directory as an empty file.
            case FileReadResult.NotRead _ -> new byte[0];
        };
    }
}
