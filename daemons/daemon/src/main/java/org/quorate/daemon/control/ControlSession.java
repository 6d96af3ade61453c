package org.quorate.daemon.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.ipc.libqb.ClientLagObserver;

/**
 * Serves one client of the control socket: reads its requests, answers them in order, and sends the events that it
 * tracks.
 */
final class ControlSession implements Runnable {
    /** The maximum length of a request. The largest valid one sets a 16 KiB value. */
    static final int MAX_LINE_BYTES = 1 << 16;

    /** The maximum backlog of a client that tracks events, in bytes. */
    static final int MAX_PENDING_BYTES = 1 << 22;

    /** The maximum backlog of a cpg member, which is about half a second of a busy group's traffic. */
    static final int MAX_PENDING_CPG_BYTES = 1 << 25;

    private final SocketChannel channel;
    private final ControlBackend backend;
    private final Consumer<ControlSession> onEnd;
    private final List<NodeOperations.Tracking> trackings = new ArrayList<>();
    private final ClientOutputBuffer clientOutputBuffer;
    private @Nullable Thread reader;
    private boolean ended;
    private volatile boolean isMember;

    ControlSession(
            SocketChannel channel,
            ControlBackend backend,
            ClientBacklogBudget pending,
            Consumer<ControlSession> onEnd) {
        this.channel = channel;
        this.backend = backend;
        this.onEnd = onEnd;
        this.clientOutputBuffer = new ClientOutputBuffer(MAX_PENDING_BYTES, pending, this::closeChannel);
    }

    @Override
    public void run() {
        synchronized (this) {
            reader = Thread.currentThread();
        }
        Thread writer = Thread.ofPlatform().daemon().name("control-writer").start(this::write);
        try {
            serve(new LineAndFrameReader(channel));
        } catch (IOException gone) {
            // The client has disconnected, or the writer has cut it off.
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } finally {
            clientOutputBuffer.end();
            stopTrackings();
            onEnd.accept(this);
            finish(writer);
        }
    }

    /** Lets the writer send the last response, unless the client does not read it, and closes the connection. */
    private void finish(Thread writer) {
        try {
            writer.join(Duration.ofSeconds(1));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        closeChannel();
        clientOutputBuffer.discard();
    }

    private void write() {
        try {
            for (ByteBuffer bytes = clientOutputBuffer.take(); bytes != null; bytes = clientOutputBuffer.take()) {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }
        } catch (IOException gone) {
            clientOutputBuffer.discard();
            closeChannel();
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reports the backlog if the client is a group member. Only group messages can arrive faster than they are read.
     */
    void reportLag(ClientLagObserver observer) {
        if (isMember) {
            clientOutputBuffer.reportLag(observer);
        }
    }

    private void serve(LineAndFrameReader input) throws IOException, InterruptedException {
        while (true) {
            String line;
            try {
                line = input.readLine(MAX_LINE_BYTES);
            } catch (LineAndFrameReader.MalformedInputException tooLong) {
                answer(null, StatusCode.TOO_BIG, tooLong.getMessage(), null);
                return;
            }
            if (line == null) {
                return;
            }
            if (!line.isBlank() && !handle(line, input)) {
                return;
            }
        }
    }

    /** Handles one request, and returns whether to read another. */
    private boolean handle(String line, LineAndFrameReader input) throws IOException, InterruptedException {
        JsonNode id = null;
        try {
            if (!(JsonLine.parse(line) instanceof ObjectNode request)) {
                throw new IllegalArgumentException("a request must be a JSON object");
            }
            id = request.get("id");
            String operation = StatusJson.text(request, "op");
            if (operation.equals("cpg-join")) {
                clientOutputBuffer.raiseLimit(MAX_PENDING_CPG_BYTES);
                isMember = true;
                CpgSession cpg = new CpgSession(backend, clientOutputBuffer, request);
                cpg.run(input, answerLine(id, StatusCode.OK, null, null));
                return false;
            }
            ControlRequestHandler.Answer answer =
                    new ControlRequestHandler(backend, this::event, this::keep).execute(operation, request);
            answer(id, answer.status(), answer.message(), answer.result());
            return true;
        } catch (JsonProcessingException notJson) {
            answer(id, StatusCode.INVALID_PARAM, "not JSON: " + notJson.getOriginalMessage(), null);
            return true;
        } catch (IllegalArgumentException unusable) {
            answer(id, StatusCode.INVALID_PARAM, unusable.getMessage(), null);
            return true;
        } catch (CpgSession.JoinFailedException exception) {
            answer(id, exception.status(), exception.getMessage(), null);
            return true;
        }
    }

    private void answer(@Nullable JsonNode id, StatusCode status, @Nullable String message, @Nullable JsonNode result) {
        clientOutputBuffer.put(answerLine(id, status, message, result));
    }

    private static byte[] answerLine(
            @Nullable JsonNode id, StatusCode status, @Nullable String message, @Nullable JsonNode result) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        answer.set("id", id == null ? JsonNodeFactory.instance.nullNode() : id);
        answer.put("status", status.csName());
        if (message != null) {
            answer.put("message", message);
        }
        if (result != null) {
            answer.set("result", result);
        }
        return line(answer);
    }

    private static byte[] line(ObjectNode json) {
        return JsonLine.of(json).getBytes(StandardCharsets.UTF_8);
    }

    private void event(ObjectNode event) {
        clientOutputBuffer.put(line(event));
    }

    /** Remembers a tracker so that it is stopped with the session. It is called on the node's thread. */
    private void keep(NodeOperations.Tracking tracking) {
        synchronized (this) {
            if (!ended) {
                trackings.add(tracking);
                return;
            }
        }
        tracking.stop();
    }

    private void stopTrackings() {
        List<NodeOperations.Tracking> stopped;
        synchronized (this) {
            stopped = List.copyOf(trackings);
            trackings.clear();
            ended = true;
        }
        if (!stopped.isEmpty()) {
            submitSurely(backend, node -> stopped.forEach(NodeOperations.Tracking::stop));
        }
    }

    /**
     * Submits a task that must not be lost, retrying for up to a second while the queue is full. A node that is
     * stopping needs no cleanup.
     */
    static void submitSurely(ControlBackend backend, ControlBackend.Task task) {
        for (int attempt = 0; attempt < 100 && !backend.submit(task); attempt++) {
            try {
                Thread.sleep(10);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Ends the connection from any thread. */
    void close() {
        clientOutputBuffer.end();
        closeChannel();
        synchronized (this) {
            if (reader != null) {
                reader.interrupt();
            }
        }
    }

    private void closeChannel() {
        try {
            channel.close();
        } catch (IOException ignored) {
            // A failed close loses no data.
        }
    }
}
