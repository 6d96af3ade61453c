package org.quorate.tools.corosync;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.host.HostName;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.event.EventFd;
import org.quorate.posix.event.Poll;
import org.quorate.posix.event.ProcessSignal;
import org.quorate.posix.event.SignalReceiver;
import org.quorate.posix.local.Syslog;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.tools.libqb.LibqbClusterAccess;
import org.quorate.tools.notify.DbusSignalSender;
import org.quorate.tools.notify.NotifydEventSource;
import org.quorate.tools.notify.NotifydOutputs;
import org.quorate.tools.notify.SnmpTrapSender;

/** Implements corosync-notifyd (spec 50 §19). */
public final class Notifyd {
    private final ToolEnvironment environment;
    private final LibqbClusterAccess.Connector connector;
    private boolean foreground;
    private boolean logged;
    private boolean printed;
    private boolean traps;
    private boolean signals;
    private boolean numeric;
    private String community = "public";
    private String trapDestination = "localhost";

    public Notifyd(ToolEnvironment environment, LibqbClusterAccess.Connector connector) {
        this.environment = environment;
        this.connector = connector;
    }

    public static String usage() {
        return HelpText.of("notifyd");
    }

    /**
     * Runs the tool and returns the exit status. In the foreground, it returns after a signal or when the daemon exits.
     */
    public int run(List<String> arguments) {
        if (!accept(arguments)) {
            environment.err().print(usage());
            return 1;
        }
        try (Syslog syslog = new Syslog("notifyd");
                DbusSignalSender bus = new DbusSignalSender(System.getenv("DBUS_SYSTEM_BUS_ADDRESS"))) {
            Optional<String> failure = start((level, text) -> log(syslog, level, text), bus);
            failure.ifPresent(text -> log(syslog, Level.ERROR, text));
            return failure.isPresent() ? 1 : 0;
        } catch (IOException | IllegalArgumentException failed) {
            environment.err().println("corosync-notifyd: " + failed.getMessage());
            return 1;
        }
    }

    private boolean accept(List<String> arguments) {
        GetOpt options;
        try {
            options = new GetOpt("corosync-notifyd", "c:floshdnm:", Map.of(), arguments);
        } catch (GetOpt.UsageException usageException) {
            environment.err().println(usageException.getMessage());
            return false;
        }
        for (GetOpt.Option option : options.options()) {
            switch (option.letter()) {
                case 'c' -> community = option.argument();
                case 'f' -> foreground = true;
                case 'l' -> logged = true;
                case 's' -> traps = true;
                case 'd' -> signals = true;
                case 'n' -> numeric = true;
                case 'o' -> {
                    logged = true;
                    printed = true;
                }
                case 'm' -> {
                    traps = true;
                    trapDestination = option.argument();
                }
                default -> {
                    return false;
                }
            }
        }
        return true;
    }

    private synchronized void log(Syslog syslog, Level level, String text) {
        String line = '[' + level.word() + "] " + text;
        syslog.send(Syslog.DAEMON, level, environment.clock().get().toLocalDateTime(), line);
        if (printed) {
            environment.err().println(line);
        }
    }

    /** Starts sending notifications, and returns the error message if that fails. */
    private Optional<String> start(BiConsumer<Level, String> log, DbusSignalSender bus) throws IOException {
        if (!logged && !traps && !signals) {
            return Optional.of("no event type enabled, see corosync-notifyd -h, exiting.");
        }
        if (printed && !foreground) {
            return Optional.of("configured to print to stdout and run in the background, exiting");
        }
        NotifydOutputs outputs = new NotifydOutputs(log);
        if (logged) {
            outputs.add("log line", notifydEvent -> log.accept(Level.NOTICE, notifydEvent.text()));
        }
        if (traps) {
            outputs.add("SNMP trap", new SnmpTrapSender(trapDestination, community)::send);
        }
        if (signals) {
            outputs.add("DBus signal", bus::send);
        }
        if (!foreground) {
            startInBackground();
            return Optional.empty();
        }
        if (traps && signals) {
            log.accept(Level.ERROR, "configured to send snmp traps and dbus signals - are you sure?.");
        }
        return watch(outputs);
    }

    private Optional<String> watch(NotifydOutputs outputs) throws IOException {
        AtomicReference<@Nullable String> failure = new AtomicReference<>();
        try (EventFd ended = new EventFd();
                LibqbClusterAccess access = connector.connect(ToolEnvironment.ACTION_BUDGET);
                SignalReceiver stop = new SignalReceiver(Set.of(ProcessSignal.TERMINATE, ProcessSignal.INTERRUPT))) {
            Consumer<String> end = why -> {
                if (failure.compareAndSet(null, why)) {
                    ended.signal();
                }
            };
            UnaryOperator<String> names = numeric ? UnaryOperator.identity() : environment.names()::nameOf;
            String host = HostName.full();
            new NotifydEventSource(access, host, names, outputs::send, end).start();
            SystemdNotify.fromEnvironment().ready();
            while (failure.get() == null && stop.drain().isEmpty()) {
                Poll.await(stop.fd(), Epoll.IN, ended.fd(), Epoll.IN, -1);
            }
            return Optional.ofNullable(failure.get());
        } catch (ClusterAccessException unreachable) {
            return Optional.of("Failed to initialize the cmap API. Error "
                    + unreachable.status().number());
        }
    }

    /** Runs this process's command line again with {@code -f}, because a JVM cannot fork. */
    private static void startInBackground() throws IOException {
        String line = new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), StandardCharsets.UTF_8);
        List<String> words = new ArrayList<>(List.of(line.split("\0", -1)));
        words.removeLast();
        int name = words.indexOf("notifyd");
        if (name < 0) {
            throw new IOException("only 'quorate notifyd' can run in the background; use -f to run in the foreground");
        }
        words.add(name + 1, "-f");
        words.addFirst("setsid");
        new ProcessBuilder(words)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectErrorStream(true)
                .start();
    }
}
