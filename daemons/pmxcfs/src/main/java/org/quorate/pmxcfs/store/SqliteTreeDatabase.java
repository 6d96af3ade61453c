package org.quorate.pmxcfs.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.journal.TreeVersion;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Checksum;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.EntryType;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Row;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.StoredTreeChecksum;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeStore;
import org.sqlite.SQLiteDataSource;

/**
 * An open {@code config.db}. It has one connection, for one thread at a time. A separate lock must exclude other
 * processes (spec 60 §1.3).
 *
 * <p>Used directly, each change is one transaction in SQLite's write-ahead log; {@link WalBackedDatabase} batches them.
 * A committed change survives a kill of the process at any point. As with pmxcfs, a power failure may lose the last
 * changes, but never part of a change.
 */
public final class SqliteTreeDatabase implements TreeStore, AutoCloseable {
    private static final FileName VERSION_ROW = FileName.of("__version__");
    private static final int BUSY_TIMEOUT_MILLIS = 10_000;

    /** The schema. The two spaces before each column matter, because the text is stored in the file. */
    private static final String SCHEMA = "CREATE TABLE IF NOT EXISTS tree ("
            + "  inode INTEGER PRIMARY KEY NOT NULL,"
            + "  parent INTEGER NOT NULL CHECK(typeof(parent)=='integer'),"
            + "  version INTEGER NOT NULL CHECK(typeof(version)=='integer'),"
            + "  writer INTEGER NOT NULL CHECK(typeof(writer)=='integer'),"
            + "  mtime INTEGER NOT NULL CHECK(typeof(mtime)=='integer'),"
            + "  type INTEGER NOT NULL CHECK(typeof(type)=='integer'),"
            + "  name TEXT NOT NULL,"
            + "  data BLOB)";

    private static final String LOAD = "SELECT inode, parent, version, writer, mtime, type, name, data FROM tree";

    /** Names are bound as bytes but stored as text. */
    private static final String REPLACE = "REPLACE INTO tree (inode, parent, version, writer, mtime, type, name, data)"
            + " VALUES (?, ?, ?, ?, ?, ?, CAST(? AS TEXT), ?)";

    private static final String DELETE = "DELETE FROM tree WHERE inode = ?";

    private final Path file;
    private final Connection connection;
    private final @Nullable Object identity;
    private volatile boolean writesInPlace;

    private SqliteTreeDatabase(Path file, Connection connection) {
        this.file = file;
        this.connection = connection;
        this.identity = identity(file);
    }

    /** Returns the key that distinguishes the file from any other with its name, or null if there is no file. */
    private static @Nullable Object identity(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (IOException none) {
            return null;
        }
    }

    /** Returns whether the open file still has its name. */
    boolean isInItsPlace() {
        return identity != null && identity.equals(identity(file));
    }

    /** Keeps {@link #close} from touching the file, which has been replaced. */
    void leaveAsItIs() {
        writesInPlace = false;
    }

    /**
     * Opens a database, or creates an empty one.
     *
     * @throws DatabaseException if the file is not a database, is damaged, or cannot be written
     */
    public static SqliteTreeDatabase open(Path file) throws DatabaseException {
        try {
            SqliteLibraryLoader.load();
        } catch (IOException e) {
            throw new DatabaseException(
                    "SQLite cannot be loaded: " + e.getMessage(),
                    "set -Dorg.sqlite.lib.path in QUORATE_PMXCFS_JAVA_OPTIONS to a directory with libsqlitejdbc.so",
                    e);
        }
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + file);
        Connection connection;
        try {
            connection = source.getConnection();
        } catch (SQLException e) {
            throw new DatabaseException(
                    "splite3_open_v2 failed: " + e.getMessage(), "check that the directory of " + file + " exists", e);
        }
        try {
            return prepare(connection, file);
        } catch (DatabaseException e) {
            try {
                connection.close();
            } catch (SQLException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
    }

    private static SqliteTreeDatabase prepare(Connection connection, Path file) throws DatabaseException {
        SqliteTreeDatabase database = new SqliteTreeDatabase(file, connection);
        database.step("PRAGMA busy_timeout=" + BUSY_TIMEOUT_MILLIS, "init database failed");
        String mode = database.step("PRAGMA journal_mode=WAL", "unable to set WAL mode");
        if (!"wal".equalsIgnoreCase(mode)) {
            throw new DatabaseException(
                    "unable to set WAL mode: the mode stays '" + mode + "'",
                    "check that " + file + " and its directory can be written");
        }
        try {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new DatabaseException("chmod failed: " + e.getMessage(), "check the owner of " + file, e);
        }
        database.step("PRAGMA synchronous=NORMAL", "unable to set synchronous mode");
        String check = database.step("PRAGMA quick_check(1)", "unable to check the database");
        if (check != null && !check.equals("ok")) {
            throw new DatabaseException(
                    "the database file is damaged: " + check.replace("\n", "; "),
                    DamagedTreeException.REMEDY,
                    true,
                    null);
        }
        database.step(SCHEMA, "init database failed");
        return database;
    }

    /** Runs a statement, and returns its first value or null if it has none. */
    private @Nullable String step(String sql, String failure) throws DatabaseException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return null;
            }
            try (ResultSet result = statement.getResultSet()) {
                return result.next() ? result.getString(1) : null;
            }
        } catch (SQLException e) {
            throw SqliteErrorTranslator.of(failure, file, e);
        }
    }

    /** Returns whether nothing was ever stored here. */
    public boolean isEmpty() throws DatabaseException {
        return step("SELECT inode FROM tree LIMIT 1", "select returned error") == null;
    }

    /** Rejects a tree that does not fit into memory, because reading it would crash the process. */
    private void checkMemory(long available) throws DatabaseException {
        String sum = step(
                "SELECT ifnull(sum(ifnull(length(data), 0) + %d), 0) FROM tree".formatted(Entry.OVERHEAD),
                "select returned error");
        long wanted = sum == null ? 0 : Long.parseLong(sum);
        if (wanted > available) {
            throw new DatabaseException(
                    "the database needs %d MiB of memory, but this process may use only %d MiB for it"
                            .formatted(wanted >> 20, available >> 20),
                    "raise -Xmx in QUORATE_PMXCFS_JAVA_OPTIONS or QUORATE_DAEMON_JAVA_OPTIONS");
        }
    }

    /**
     * Loads the stored tree, or creates a new one. Every change to the tree is stored here.
     *
     * @param stamp the stamp for a new tree, or for one whose version is not stored
     * @throws DatabaseException if the stored rows do not form a tree; the reason has been logged
     */
    public Tree loadTree(LogSink log, Stamp stamp) throws DatabaseException {
        List<Row> rows;
        try {
            rows = rows();
        } catch (DatabaseException e) {
            throw refused(log, e);
        }
        return tree(rows, this, log, stamp);
    }

    /** Builds a tree from rows, backed by {@code store}. If the rows are invalid, the reason is logged. */
    static Tree tree(Collection<Row> rows, TreeStore store, LogSink log, Stamp stamp) throws DatabaseException {
        try {
            return rows.isEmpty() ? Tree.create(store, log, stamp) : Tree.load(rows, store, log, stamp);
        } catch (DamagedTreeException e) {
            throw refused(log, new DatabaseException(String.valueOf(e.getMessage()), e.remedy(), true, e));
        } catch (StoreException e) {
            throw refused(
                    log,
                    new DatabaseException(
                            String.valueOf(e.getMessage()), "check that the disk is not full or read-only", e));
        }
    }

    static DatabaseException refused(LogSink log, DatabaseException reason) {
        log.log(Domain.DATABASE, Level.CRIT, String.valueOf(reason.getMessage()));
        log.log(Domain.DATABASE, Level.CRIT, "DB load failed");
        return reason;
    }

    List<Row> rows() throws DatabaseException {
        checkMemory(Runtime.getRuntime().maxMemory() / 5 * 4);
        List<Row> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(LOAD)) {
            while (result.next()) {
                rows.add(row(result));
            }
        } catch (SQLException e) {
            throw SqliteErrorTranslator.of("select returned error", file, e);
        }
        return rows;
    }

    private static Row row(ResultSet result) throws SQLException {
        return new Row(
                result.getLong(1),
                result.getLong(2),
                result.getLong(3),
                (int) result.getLong(4),
                (int) result.getLong(5),
                (int) result.getLong(6) & 0xFF,
                result.getBytes(7),
                result.getBytes(8));
    }

    /**
     * Returns the {@link Tree#checksum} of the stored tree, reading row by row.
     *
     * @throws DatabaseException if the tree cannot be read, or has an invalid row
     */
    public Checksum checksum() throws DatabaseException {
        StoredTreeChecksum sum = new StoredTreeChecksum();
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(LOAD + " ORDER BY inode")) {
            while (result.next()) {
                sum.add(row(result));
            }
        } catch (SQLException e) {
            throw SqliteErrorTranslator.of("select returned error", file, e);
        } catch (DamagedTreeException e) {
            throw new DatabaseException(String.valueOf(e.getMessage()), e.remedy(), true, e);
        }
        return sum.finish();
    }

    @Override
    public void commit(Change change) throws StoreException {
        run("BEGIN", "begin transaction failed");
        // Statements are prepared again for each transaction, because one that has failed cannot be reused.
        try (PreparedStatement delete = connection.prepareStatement(DELETE);
                PreparedStatement replace = connection.prepareStatement(REPLACE)) {
            for (long inode : change.deleted()) {
                delete.setLong(1, inode);
                delete.executeUpdate();
            }
            for (Entry entry : change.written()) {
                put(replace, entry, entry.name(), entry.type());
            }
            if (change.root() != null) {
                put(replace, change.root(), VERSION_ROW, change.rootType());
            }
        } catch (SQLException e) {
            throw rolledBack(new StoreException("sqlite3_step failed: " + e.getMessage(), e));
        } catch (UncheckedIOException spoolFailed) {
            throw rolledBack(new StoreException(String.valueOf(spoolFailed.getMessage()), spoolFailed));
        }
        try {
            run("COMMIT", "commit transaction failed");
        } catch (StoreException e) {
            throw rolledBack(e);
        }
    }

    private static void put(PreparedStatement replace, Entry entry, FileName name, EntryType type) throws SQLException {
        replace.setLong(1, entry.inode());
        replace.setLong(2, entry.parent());
        replace.setLong(3, entry.version());
        replace.setLong(4, Integer.toUnsignedLong(entry.writer()));
        replace.setLong(5, Integer.toUnsignedLong(entry.mtime()));
        replace.setInt(6, type.number());
        replace.setBytes(7, name.bytes());
        replace.setBytes(8, entry.hasData() ? entry.content() : null);
        replace.executeUpdate();
    }

    private StoreException rolledBack(StoreException failure) {
        try {
            run("ROLLBACK", "rollback transaction failed");
        } catch (StoreException e) {
            // On a full disk SQLite rolls back by itself. The first failure is the one to report.
            failure.addSuppressed(e);
        }
        return failure;
    }

    /** Returns the version of the tree that is in the file now, whichever program wrote it. */
    TreeVersion version() throws DatabaseException {
        try (Statement statement = connection.createStatement();
                ResultSet root = statement.executeQuery("SELECT version, writer, mtime FROM tree WHERE inode = 0")) {
            return root.next()
                    ? new TreeVersion(root.getLong(1), (int) root.getLong(2), (int) root.getLong(3))
                    : TreeVersion.NONE;
        } catch (SQLException e) {
            throw SqliteErrorTranslator.of("select returned error", file, e);
        }
    }

    boolean writesInPlace() {
        return writesInPlace;
    }

    /** Runs a statement without a result. */
    void run(String sql, String failure) throws StoreException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new StoreException(failure + ": " + e.getMessage(), e);
        }
    }

    /**
     * Switches from WAL mode, which writes each page twice, to a rollback journal. Pages are then written once, into
     * the file itself, and are on disk when the transaction ends.
     *
     * @param busyTimeoutMillis how long another program that reads may delay a transaction
     * @throws DatabaseException if another program has the file open; the mode is then unchanged, but the timeout
     *     applies and writes are synced
     */
    void writeInPlace(int busyTimeoutMillis) throws DatabaseException {
        step("PRAGMA busy_timeout=" + busyTimeoutMillis, "unable to set the timeout");
        step("PRAGMA synchronous=EXTRA", "unable to set synchronous mode");
        String mode = step("PRAGMA journal_mode=DELETE", "unable to leave WAL mode");
        if (!"delete".equalsIgnoreCase(mode)) {
            throw new DatabaseException(
                    "unable to leave WAL mode: the mode stays '" + mode + "'",
                    "stop the program that has " + file + " open");
        }
        writesInPlace = true;
    }

    /** Writes all transactions to disk. There is nothing to do while pages are written in place. */
    void checkpoint() throws StoreException {
        if (!writesInPlace) {
            run("PRAGMA wal_checkpoint(TRUNCATE)", "checkpoint failed");
        }
    }

    /**
     * Writes everything into the database file and removes SQLite's log. The file is left in WAL mode, as pmxcfs leaves
     * it.
     */
    @Override
    public void close() throws DatabaseException {
        try (connection) {
            if (writesInPlace) {
                step("PRAGMA busy_timeout=" + BUSY_TIMEOUT_MILLIS, "unable to set the timeout");
                step("PRAGMA journal_mode=WAL", "unable to set WAL mode");
            }
        } catch (SQLException e) {
            throw new DatabaseException(
                    "sqlite3_close failed: " + e.getMessage(),
                    "no data is lost: the next start also reads SQLite's log",
                    e);
        }
    }
}
