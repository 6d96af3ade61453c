package org.quorate.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends requests to the status service of pmxcfs through a C program that uses the installed libqb. */
public final class StatusClient {
    private static final HexFormat HEX = HexFormat.of();
    private static final int REQUEST_HEADER = 16;
    private static final int RESPONSE_HEADER = 24;

    private final String service;
    private final List<String> before;
    private final Path requests;

    /**
     * Prepares the client.
     *
     * @param before a command prefix that runs the program as another user or in another namespace
     * @param directory the directory for the request file, which is world-readable
     */
    public StatusClient(String service, List<String> before, Path directory) {
        this.service = service;
        this.before = List.copyOf(before);
        this.requests = directory.resolve("requests");
    }

    /**
     * A response of the service.
     *
     * @param error 0, or a negated errno
     */
    public record Response(int error, byte[] data) {
        /** Returns the data as text. */
        public String text() {
            return new String(data, ISO_8859_1);
        }
    }

    /** Encodes a request. Each character of the parts stands for one byte. */
    public static byte[] request(int id, String... parts) {
        byte[] data = String.join("", parts).getBytes(ISO_8859_1);
        return ByteBuffer.allocate(REQUEST_HEADER + data.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(0, id)
                .putInt(8, REQUEST_HEADER + data.length)
                .put(REQUEST_HEADER, data)
                .array();
    }

    /** Pads a name to a field of 256 bytes. */
    public static String name(String text) {
        return text + "\0".repeat(256 - text.length());
    }

    /** Sends the requests in sequence over one connection, and returns the responses. */
    public List<Response> ask(byte[]... messages) {
        ExternalCommand.Outcome outcome = run(messages);
        if (!outcome.succeeded()) {
            throw new AssertionError("the client of " + service + " failed: " + outcome);
        }
        return outcome.stdout().lines().map(StatusClient::response).toList();
    }

    /** Sends one request and returns its response. */
    public Response askOne(int id, String... parts) {
        return ask(request(id, parts)).getFirst();
    }

    /**
     * The result of a repeated request.
     *
     * @param medianNanos the median round trip
     * @param bytes the length of the last response
     */
    public record Timing(long medianNanos, int bytes) {}

    /**
     * Repeats a request over one connection, and fails if the service refuses it.
     *
     * @param changed a file that is written before each request, outside the measured time; null for none
     */
    public Timing time(byte[] request, long millis, @Nullable Path changed) {
        List<String> options = new ArrayList<>(List.of(Long.toString(millis)));
        if (changed != null) {
            options.add(changed.toString());
        }
        String[] words = command(options, request).output().strip().split(" ");
        return new Timing(Long.parseLong(words[0]), Integer.parseInt(words[1]));
    }

    /** Sends the requests and returns the program's output and exit status, even if its connection is refused. */
    ExternalCommand.Outcome run(byte[]... messages) {
        return command(List.of(), messages).run();
    }

    private ExternalCommand command(List<String> options, byte[]... messages) {
        try {
            Files.write(
                    requests,
                    Arrays.stream(messages).map(HEX::formatHex).toList(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING);
            Files.setPosixFilePermissions(requests, PosixFilePermissions.fromString("rw-r--r--"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> words = new ArrayList<>(before);
        words.addAll(List.of(CProgram.STATUS_CLIENT.path().toString(), service, requests.toString()));
        words.addAll(options);
        return new ExternalCommand(words);
    }

    private static Response response(String line) {
        String[] words = line.split(" ", 2);
        byte[] message = HEX.parseHex(words[1]);
        if (message.length < RESPONSE_HEADER || Integer.parseInt(words[0]) != message.length) {
            throw new AssertionError("qb_ipcc_sendv_recv answered " + words[0]);
        }
        ByteBuffer buffer = ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.getInt(8) != message.length) {
            throw new AssertionError("a response of " + message.length + " bytes says " + buffer.getInt(8));
        }
        return new Response(buffer.getInt(16), Arrays.copyOfRange(message, RESPONSE_HEADER, message.length));
    }
}
