package org.quorate.pmxcfs.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.quorate.base.WitnessRecord;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.replication.WitnessLink;
import org.quorate.host.ServiceProblem;
import org.quorate.pmxcfs.files.ServiceStoppedException;

/**
 * Asks for qnetd's record on the QDevice's control socket. It needs no timeout: a QDevice that hangs loses the vote, and
 * systemd's watchdog ends it.
 */
public final class QdeviceWitnessLink implements WitnessLink {
    private static final int MAX_ANSWER_BYTES = 1024;

    /** A dead QDevice has long lost its vote after this time. So it has been removed, or listens on another socket. */
    private static final long GONE_AFTER_SECONDS = 60;

    private final Path socket;
    private final Consumer<Runnable> owner;
    private final LongSupplier seconds;
    private final LogSink log;
    private volatile long missingSince = Long.MAX_VALUE;

    /**
     * Creates the link.
     *
     * @param owner runs tasks on the owner thread
     * @param seconds a monotonic clock
     */
    public QdeviceWitnessLink(Path socket, Consumer<Runnable> owner, LongSupplier seconds, LogSink log) {
        this.socket = socket;
        this.owner = owner;
        this.seconds = seconds;
        this.log = log;
    }

    @Override
    public void ask(WitnessRecord.Request request, Consumer<Optional<WitnessRecord>> caller) {
        Thread.ofPlatform().daemon().name("witness").start(() -> {
            Optional<WitnessRecord> answer = exchange(request);
            if (answer.filter(record -> record.revision() != 0 && !record.isStored())
                    .isPresent()) {
                log.problemBegan(ServiceProblem.WITNESS_CANNOT_WRITE, "qnetd cannot write its record of this cluster");
            } else {
                log.problemEnded(ServiceProblem.WITNESS_CANNOT_WRITE);
            }
            try {
                owner.accept(() -> caller.accept(answer));
            } catch (ServiceStoppedException stopped) {
                log.log(Domain.DCDB, Level.DEBUG, "the witness has answered after the stop");
            }
        });
    }

    private Optional<WitnessRecord> exchange(WitnessRecord.Request request) {
        try (SocketChannel device = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            missingSince = Long.MAX_VALUE;
            Channels.newOutputStream(device)
                    .write((WitnessRecord.COMMAND + ' ' + request.text() + '\n').getBytes(US_ASCII));
            String answer = new String(Channels.newInputStream(device).readNBytes(MAX_ANSWER_BYTES), US_ASCII);
            // corosync's QDevice does not know the command.
            if (answer.startsWith("Error\n")) {
                return Optional.of(WitnessRecord.NONE);
            }
            return answer.startsWith("OK\n") && answer.endsWith("\n")
                    ? WitnessRecord.parse(answer.substring(3))
                    : Optional.empty();
        } catch (IOException noDevice) {
            long now = seconds.getAsLong();
            missingSince = Math.min(missingSince, now);
            return now - missingSince >= GONE_AFTER_SECONDS ? Optional.of(WitnessRecord.NONE) : Optional.empty();
        }
    }
}
