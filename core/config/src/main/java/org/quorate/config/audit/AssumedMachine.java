package org.quorate.config.audit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.Account;
import org.quorate.config.host.FileRead;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;

/** The real machine, but for what it is told to assume: so a reading gets past what is missing here. It creates no file. */
final class AssumedMachine implements HostEnvironment {
    private static final int EACCES = 13;
    private static final SystemError IS_A_DIRECTORY = new SystemError(21, "Is a directory");
    private static final byte[] ANY_KEY = new byte[128];

    private final HostEnvironment real;
    private final boolean isAnyMachine;
    private final Map<String, List<IpAddress>> addresses = new HashMap<>();
    private final Set<String> assumedNames = new TreeSet<>();
    private final Set<String> assumedPaths = new HashSet<>();
    private final Set<String> closedPaths = new TreeSet<>();
    private final Map<String, String> missingAccounts = new TreeMap<>();
    private final Set<String> configurations = new HashSet<>();
    private @Nullable String hostName;
    private List<IpAddress> interfaces = List.of();
    private int invented;

    /** @param isAnyMachine whether files, directories and accounts are taken for granted */
    AssumedMachine(HostEnvironment real, boolean isAnyMachine) {
        this.real = real;
        this.isAnyMachine = isAnyMachine;
    }

    boolean isAnyMachine() {
        return isAnyMachine;
    }

    /** This file, and no key, is always the real one. */
    void readsConfiguration(String path) {
        configurations.add(path);
    }

    void assumeToBe(String name, List<IpAddress> own) {
        hostName = name;
        interfaces = own;
    }

    /** That a key file, a log file or a directory is as it should be. */
    void assumePath(String path) {
        assumedPaths.add(path);
    }

    void assumeAddress(String name, boolean isV6) {
        assumedNames.add(name);
        addresses.put(name, List.of(inventAddress(isV6)));
    }

    /** One that no cluster has, and another each time. */
    IpAddress inventAddress(boolean isV6) {
        invented++;
        return IpAddress.of(
                isV6
                        ? "100::" + Integer.toHexString(invented)
                        : "240.0." + (invented >> 8 & 0xFF) + '.' + (invented & 0xFF));
    }

    /** Names that have an invented address. */
    Set<String> assumedNames() {
        return assumedNames;
    }

    /** What this user may not look at. The daemon runs as root, and may. */
    Set<String> closedPaths() {
        return closedPaths;
    }

    /** {@code user} or {@code group}, by the name that the real machine does not know. */
    Map<String, String> missingAccounts() {
        return missingAccounts;
    }

    @Override
    public FileRead read(String path) {
        if (configurations.contains(path) || path.contains("/uidgid.d/")) {
            return real.read(path);
        }
        FileRead key = isAssumed(path) ? null : real.read(path);
        boolean isClosed = key instanceof FileRead.NotOpened failed && unlessClosed(path, failed.error()) == null;
        return key == null || isClosed ? new FileRead.Content(ANY_KEY) : key;
    }

    @Override
    public List<String> listFiles(String directory) {
        return real.listFiles(directory);
    }

    @Override
    public @Nullable SystemError enterDirectory(String directory) {
        return isAssumed(directory) ? null : unlessClosed(directory, real.enterDirectory(directory));
    }

    /** Without opening it: root can if its directory is there, and it is none itself. */
    @Override
    public @Nullable SystemError openLogFile(String path) {
        if (isAssumed(path)) {
            return null;
        }
        if (path.isEmpty() || real.enterDirectory(path) == null) {
            return IS_A_DIRECTORY;
        }
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? null : unlessClosed(path, real.enterDirectory(path.substring(0, slash)));
    }

    private boolean isAssumed(String path) {
        return isAnyMachine || assumedPaths.contains(path);
    }

    private @Nullable SystemError unlessClosed(String path, @Nullable SystemError error) {
        if (error != null && error.number() == EACCES) {
            closedPaths.add(path);
            return null;
        }
        return error;
    }

    @Override
    public String hostName() {
        return hostName == null ? real.hostName() : hostName;
    }

    @Override
    public List<IpAddress> interfaceAddresses() {
        return hostName == null ? real.interfaceAddresses() : interfaces;
    }

    /** Once for each name, for a file is read many times and the name service may be slow. */
    @Override
    public List<IpAddress> resolve(String name) {
        return addresses.computeIfAbsent(name, real::resolve);
    }

    @Override
    public String nameOf(IpAddress address) {
        return hostName == null ? real.nameOf(address) : address.toString();
    }

    @Override
    public Account user(String name) {
        return orAssumed(real.user(name), name, "user");
    }

    @Override
    public Account group(String name) {
        return orAssumed(real.group(name), name, "group");
    }

    private Account orAssumed(Account account, String name, String kind) {
        if (account instanceof Account.Found) {
            return account;
        }
        missingAccounts.put(name, kind);
        // the same for a name in two files that are compared
        return new Account.Found(name.hashCode() >>> 1);
    }
}
