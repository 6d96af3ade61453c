package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.quorate.posix.memory.MemoryFile;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.LibraryLoaderUtil;

/**
 * Loads SQLite's native library. By default the driver unpacks it into the temporary directory, where a killed process
 * leaves it behind, any user may write, and hardened machines forbid execution.
 */
final class SqliteLibraryLoader {
    private static final String DIRECTORY = "org.sqlite.lib.path";
    private static final String NAME = "org.sqlite.lib.name";

    private static boolean loaded;

    private SqliteLibraryLoader() {}

    /** Loads the library from memory, once, unless a JVM property names its directory. */
    static synchronized void load() throws IOException {
        if (loaded || System.getProperty(DIRECTORY) != null) {
            return;
        }
        String resource = LibraryLoaderUtil.getNativeLibResourcePath() + "/" + LibraryLoaderUtil.getNativeLibName();
        try (InputStream library = SQLiteJDBCLoader.class.getResourceAsStream(resource)) {
            if (library == null) {
                throw new IOException("the SQLite driver has no library for this machine: " + resource);
            }
            try (MemoryFile file = MemoryFile.of("sqlite", library.readAllBytes())) {
                Path path = file.path();
                System.setProperty(DIRECTORY, String.valueOf(path.getParent()));
                System.setProperty(NAME, String.valueOf(path.getFileName()));
                loaded = SQLiteJDBCLoader.initialize();
            } finally {
                System.clearProperty(DIRECTORY);
                System.clearProperty(NAME);
            }
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("the SQLite driver's library cannot be loaded: " + e.getMessage(), e);
        }
    }
}
