package org.quorate.ha.lease;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.StatusVersion;

/**
 * Encodes what guards send to each other, to their manager and to their successor (spec 75 §19). Each message begins with the version
 * and a type. A reader ignores bytes after the last field that it knows, so that a later release can append fields.
 */
public final class LeaseCodec {
    private static final int VERSION = 1;

    private static final int REQUEST = 1;
    private static final int REPLY = 2;
    private static final int QUERY = 10;
    private static final int CONFIGURE = 11;
    private static final int ACQUIRE = 12;
    private static final int EXTEND = 13;
    private static final int RUN = 14;
    private static final int UPDATE = 15;
    private static final int RELEASE = 16;
    private static final int STATUS = 20;
    private static final int HANDOVER = 30;

    /** These bytes introduce appended fields. */
    private static final int ADDENDUM = 2;

    private static final int PROGRESS = 3;
    private static final int DISCARD = 4;
    private static final int AUTO = 5;

    @FunctionalInterface
    private interface Writer<T> {
        void write(DataOutputStream out, T value) throws IOException;
    }

    @FunctionalInterface
    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    private LeaseCodec() {}

    public static byte[] encode(Heartbeat heartbeat) {
        return bytes(heartbeat, LeaseCodec::writeHeartbeat);
    }

    /** Returns the heartbeat, or nothing if the bytes are malformed. */
    public static Optional<Heartbeat> heartbeat(byte[] bytes) {
        return parse(bytes, LeaseCodec::readHeartbeat);
    }

    public static byte[] encode(GuardRequest request) {
        return bytes(request, LeaseCodec::writeRequest);
    }

    /** Returns the request, or nothing if the bytes are malformed. */
    public static Optional<GuardRequest> request(byte[] bytes) {
        return parse(bytes, LeaseCodec::readRequest);
    }

    public static byte[] encode(GuardStatus status) {
        return bytes(status, LeaseCodec::writeStatus);
    }

    /** Returns the status, or nothing if the bytes are malformed. */
    public static Optional<GuardStatus> status(byte[] bytes) {
        return parse(bytes, LeaseCodec::readStatus);
    }

    public static byte[] encode(GuardHandover handover) {
        return bytes(handover, LeaseCodec::writeHandover);
    }

    /** Returns the handover, or nothing if the bytes are malformed. */
    public static Optional<GuardHandover> handover(byte[] bytes) {
        return parse(bytes, LeaseCodec::readHandover);
    }

    private static <T> byte[] bytes(T value, Writer<T> writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try {
            bytes.write(VERSION);
            writer.write(new DataOutputStream(bytes), value);
        } catch (IOException tooLongText) {
            throw new UncheckedIOException(tooLongText);
        }
        return bytes.toByteArray();
    }

    private static <T> Optional<T> parse(byte[] bytes, Reader<T> reader) {
        try {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            return in.readUnsignedByte() == VERSION ? Optional.of(reader.read(in)) : Optional.empty();
        } catch (IOException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static void writeHeartbeat(DataOutputStream out, Heartbeat heartbeat) throws IOException {
        out.write(heartbeat instanceof Heartbeat.Request ? REQUEST : REPLY);
        out.writeInt(heartbeat.from());
        switch (heartbeat) {
            case Heartbeat.Request request -> {
                writeStamp(out, request.sent());
                out.writeLong(request.until());
                out.writeBoolean(request.isRenewal());
                writeStamp(out, request.heard());
                appendVersion(out, request.newest());
            }
            case Heartbeat.Reply reply -> {
                writeStamp(out, reply.sent());
                writeStamp(out, reply.request());
                out.writeLong(reply.granted());
                writeTimes(out, reply.expired());
                Heartbeat.News news = reply.news();
                out.write(ADDENDUM);
                writeVersion(out, news.newest());
                out.writeBoolean(news.isManagerWorking());
                out.writeBoolean(news.isAwaited());
                out.writeBoolean(news.remembers());
            }
        }
    }

    private static Heartbeat readHeartbeat(DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case REQUEST ->
                new Heartbeat.Request(
                        in.readInt(),
                        readStamp(in),
                        readTime(in),
                        in.readBoolean(),
                        readStamp(in),
                        readAppendedVersion(in));
            case REPLY ->
                new Heartbeat.Reply(
                        in.readInt(),
                        readStamp(in),
                        readStamp(in),
                        readTime(in),
                        readTimes(in),
                        new Heartbeat.News(
                                readVersion(afterAddendum(in)), in.readBoolean(), in.readBoolean(), in.readBoolean()));
            default -> throw unknownType();
        };
    }

    private static void writeRequest(DataOutputStream out, GuardRequest request) throws IOException {
        switch (request) {
            case GuardRequest.Query query -> {
                out.write(QUERY);
                appendVersion(out, query.seen());
            }
            case GuardRequest.Progress progress -> {
                out.write(QUERY);
                writeProgress(out, progress);
            }
            case GuardRequest.Discard _ -> {
                out.write(RELEASE);
                writeServices(out, List.of());
                out.write(DISCARD);
            }
            case GuardRequest.Acquire _ -> out.write(ACQUIRE);
            case GuardRequest.Configure configure -> {
                out.write(CONFIGURE);
                writeConfig(out, configure.config());
                out.writeBoolean(configure.mayChangeVotes());
            }
            case GuardRequest.Extend extend -> {
                out.write(EXTEND);
                out.writeLong(extend.until());
            }
            case GuardRequest.Run run -> {
                out.write(RUN);
                writeServices(out, run.services());
                out.writeLong(run.since());
                writeAuto(out, run.services());
            }
            case GuardRequest.Update update -> {
                out.write(UPDATE);
                writeServices(out, update.services());
                writeAuto(out, update.services());
            }
            case GuardRequest.Release release -> {
                out.write(RELEASE);
                writeServices(out, release.services());
                writeAuto(out, release.services());
            }
        }
    }

    private static GuardRequest readRequest(DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case QUERY -> follows(in, PROGRESS) ? readProgress(in) : new GuardRequest.Query(readAppendedVersion(in));
            case ACQUIRE -> new GuardRequest.Acquire();
            case CONFIGURE -> new GuardRequest.Configure(readConfig(in), in.readBoolean());
            case EXTEND -> new GuardRequest.Extend(readTime(in));
            case RUN -> {
                List<GuardedService> services = readServices(in);
                long since = readTime(in);
                yield new GuardRequest.Run(readAuto(in, services), since);
            }
            case UPDATE -> new GuardRequest.Update(readAuto(in, readServices(in)));
            case RELEASE -> {
                List<GuardedService> services = readAuto(in, readServices(in));
                yield follows(in, DISCARD) ? new GuardRequest.Discard() : new GuardRequest.Release(services);
            }
            default -> throw unknownType();
        };
    }

    private static void writeConfig(DataOutputStream out, GuardConfig config) throws IOException {
        out.writeInt(config.self());
        writeList(out, config.roster().members(), (_, member) -> {
            out.writeInt(member.id());
            out.writeUTF(member.name());
            out.writeLong(member.votes());
            writeList(out, member.addresses(), DataOutputStream::writeUTF);
        });
        out.writeLong(config.roster().deviceVotes());
        out.writeLong(config.roster().stallMillis());
        out.writeInt(config.failoverSeconds());
        out.writeShort(config.port());
        out.writeUTF(config.key());
        out.writeBoolean(config.grantsLeases());
        writeList(out, config.refused(), DataOutputStream::writeInt);
    }

    private static GuardConfig readConfig(DataInputStream in) throws IOException {
        int self = in.readInt();
        List<Roster.Member> members = readList(
                in, _ -> new Roster.Member(in.readInt(), in.readUTF(), readTime(in), readList(in, _ -> in.readUTF())));
        return new GuardConfig(
                self,
                new Roster(members, readTime(in), readTime(in)),
                in.readInt(),
                in.readUnsignedShort(),
                in.readUTF(),
                in.readBoolean(),
                readList(in, DataInputStream::readInt));
    }

    private static void writeStatus(DataOutputStream out, GuardStatus status) throws IOException {
        out.write(STATUS);
        out.writeBoolean(status.isAccepted());
        out.writeLong(status.now());
        out.writeUTF(status.phase().name());
        out.writeBoolean(status.hasWatchdog());
        out.writeUTF(status.votes());
        out.writeBoolean(status.hasLease());
        out.writeLong(status.leaseMillis());
        out.writeLong(status.grantedUntil());
        out.writeLong(status.extendedUntil());
        writeList(out, status.heard(), DataOutputStream::writeInt);
        writeList(out, status.renewing(), DataOutputStream::writeInt);
        writeTimes(out, status.expiredAt());
        GuardStatus.Peers peers = status.peers();
        out.write(ADDENDUM);
        writeVersion(out, peers.newest());
        writeList(out, peers.informing(), DataOutputStream::writeInt);
        writeList(out, peers.remembering(), DataOutputStream::writeInt);
        writeList(out, peers.holders(), DataOutputStream::writeInt);
        writeTimes(out, peers.grantEnds());
        if (!peers.removedExpiredAt().isEmpty()) {
            out.write(ADDENDUM);
            writeTimes(out, peers.removedExpiredAt());
        }
    }

    private static GuardStatus readStatus(DataInputStream in) throws IOException {
        if (in.readUnsignedByte() != STATUS) {
            throw unknownType();
        }
        return new GuardStatus(
                in.readBoolean(),
                readTime(in),
                GuardStatus.Phase.valueOf(in.readUTF()),
                in.readBoolean(),
                in.readUTF(),
                in.readBoolean(),
                readTime(in),
                readTime(in),
                readTime(in),
                readNodes(in),
                readNodes(in),
                readTimes(in),
                new GuardStatus.Peers(
                        readVersion(afterAddendum(in)),
                        readNodes(in),
                        readNodes(in),
                        readNodes(in),
                        readTimes(in),
                        follows(in, ADDENDUM) ? readTimes(in) : new TreeMap<>()));
    }

    private static SortedSet<Integer> readNodes(DataInputStream in) throws IOException {
        return new TreeSet<>(readList(in, DataInputStream::readInt));
    }

    private static void writeHandover(DataOutputStream out, GuardHandover handover) throws IOException {
        out.write(HANDOVER);
        out.writeUTF(handover.phase().name());
        writeServices(out, handover.services());
        out.writeLong(handover.leaseUntil());
        out.writeLong(handover.askedUntil());
        out.write(handover.timeouts().least());
        out.write(handover.timeouts().most());
        out.write(handover.timeouts().present());
        writeAuto(out, handover.services());
        out.write(ADDENDUM);
        out.writeLong(handover.extendedUntil());
        writeVersion(out, handover.newest());
        if (handover.progress().isPresent()) {
            writeProgress(out, handover.progress().get());
        }
        writeTimes(out, handover.grantEnds());
    }

    private static GuardHandover readHandover(DataInputStream in) throws IOException {
        if (in.readUnsignedByte() != HANDOVER) {
            throw unknownType();
        }
        GuardStatus.Phase phase = GuardStatus.Phase.valueOf(in.readUTF());
        List<GuardedService> services = readServices(in);
        long leaseUntil = readTime(in);
        long askedUntil = readTime(in);
        WatchdogTimeouts timeouts =
                new WatchdogTimeouts(in.readUnsignedByte(), in.readUnsignedByte(), in.readUnsignedByte());
        return new GuardHandover(
                phase,
                readAuto(in, services),
                leaseUntil,
                askedUntil,
                timeouts,
                readTime(afterAddendum(in)),
                readVersion(in),
                follows(in, PROGRESS) ? Optional.of(readProgress(in)) : Optional.empty(),
                readTimes(in));
    }

    private static DataInputStream afterAddendum(DataInputStream in) throws IOException {
        if (!follows(in, ADDENDUM)) {
            throw new IOException("the addendum is missing");
        }
        return in;
    }

    /** Consumes the next byte if it is this marker. */
    private static boolean follows(DataInputStream in, int marker) throws IOException {
        in.mark(1);
        if (in.read() == marker) {
            return true;
        }
        in.reset();
        return false;
    }

    private static void writeProgress(DataOutputStream out, GuardRequest.Progress progress) throws IOException {
        out.write(PROGRESS);
        out.writeBoolean(progress.maySurrender());
        writeList(out, progress.expected(), DataOutputStream::writeUTF);
        writeList(out, progress.awaited(), DataOutputStream::writeInt);
    }

    private static GuardRequest.Progress readProgress(DataInputStream in) throws IOException {
        return new GuardRequest.Progress(
                in.readBoolean(), readList(in, _ -> in.readUTF()), readList(in, DataInputStream::readInt));
    }

    private static void appendVersion(DataOutputStream out, StatusVersion version) throws IOException {
        if (!version.isNone()) {
            out.write(ADDENDUM);
            writeVersion(out, version);
        }
    }

    private static StatusVersion readAppendedVersion(DataInputStream in) throws IOException {
        return follows(in, ADDENDUM) ? readVersion(in) : StatusVersion.NONE;
    }

    private static void writeVersion(DataOutputStream out, StatusVersion version) throws IOException {
        out.writeLong(version.term());
        out.writeLong(version.counter());
    }

    private static StatusVersion readVersion(DataInputStream in) throws IOException {
        return new StatusVersion(readTime(in), readTime(in));
    }

    /** The list says {@code KILL} for {@code AUTO}, and these flags correct that. */
    private static void writeAuto(DataOutputStream out, List<GuardedService> services) throws IOException {
        if (services.stream().anyMatch(service -> service.onIsolation() == OnIsolation.AUTO)) {
            out.write(AUTO);
            for (GuardedService service : services) {
                out.writeBoolean(service.onIsolation() == OnIsolation.AUTO);
            }
        }
    }

    private static List<GuardedService> readAuto(DataInputStream in, List<GuardedService> services) throws IOException {
        if (!follows(in, AUTO)) {
            return services;
        }
        List<GuardedService> corrected = new ArrayList<>();
        for (GuardedService service : services) {
            corrected.add(in.readBoolean() ? service.with(OnIsolation.AUTO) : service);
        }
        return corrected;
    }

    private static void writeServices(DataOutputStream out, List<GuardedService> services) throws IOException {
        writeList(out, services, (_, service) -> {
            out.writeUTF(service.sid());
            out.writeLong(service.token());
            out.writeUTF((service.onIsolation() == OnIsolation.AUTO ? OnIsolation.KILL : service.onIsolation()).name());
            out.writeInt(service.depth());
            out.writeBoolean(service.mayContinue());
        });
    }

    private static List<GuardedService> readServices(DataInputStream in) throws IOException {
        return readList(
                in,
                _ -> new GuardedService(
                        in.readUTF(),
                        in.readLong(),
                        OnIsolation.valueOf(in.readUTF()),
                        in.readInt(),
                        in.readBoolean()));
    }

    private static void writeStamp(DataOutputStream out, Heartbeat.Stamp stamp) throws IOException {
        out.writeLong(stamp.process());
        out.writeLong(stamp.millis());
    }

    private static Heartbeat.Stamp readStamp(DataInputStream in) throws IOException {
        return new Heartbeat.Stamp(in.readLong(), readTime(in));
    }

    private static void writeTimes(DataOutputStream out, SortedMap<Integer, Long> times) throws IOException {
        writeList(out, times.entrySet(), (_, entry) -> {
            out.writeInt(entry.getKey());
            out.writeLong(entry.getValue());
        });
    }

    private static SortedMap<Integer, Long> readTimes(DataInputStream in) throws IOException {
        SortedMap<Integer, Long> times = new TreeMap<>();
        readList(in, _ -> Map.entry(in.readInt(), readTime(in)))
                .forEach(each -> times.put(each.getKey(), each.getValue()));
        return times;
    }

    /** Without negative numbers, no difference of two times overflows. */
    private static long readTime(DataInputStream in) throws IOException {
        long value = in.readLong();
        if (value < 0) {
            throw new IOException("a number is negative");
        }
        return value;
    }

    private static <T> void writeList(DataOutputStream out, Collection<T> items, Writer<T> writer) throws IOException {
        out.writeInt(items.size());
        for (T item : items) {
            writer.write(out, item);
        }
    }

    /** The list grows only with the items that are really there. */
    private static <T> List<T> readList(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(reader.read(in));
        }
        return items;
    }

    private static IOException unknownType() {
        return new IOException("the type is unknown");
    }
}
