package org.quorate.daemon.control;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.Endian;

/**
 * Serves a control socket connection that has joined a group. The client's frames are passed to the node's thread one
 * buffer at a time. The next buffer is only read once all of the previous one has been sent, so a client cannot be
 * faster than the ring.
 */
final class CpgSession {
    private static final int MAX_GROUP_BYTES = 128;

    private final ControlBackend backend;
    private final ClientOutputBuffer clientOutputBuffer;
    private final byte[] group;
    private final int pid;
    private final Semaphore batchDone = new Semaphore(0);

    // These fields are only used on the node's thread.
    private NodeOperations.@Nullable CpgEndpoint endpoint;

    private @Nullable GroupEventWriter groupEventWriter;
    private boolean ended;

    // The reader writes the batch before submitting it. It then belongs to the node's thread until batchDone is
    // released.
    private byte[] batch = new byte[0];
    private int next;
    private int end;
    private int loadLeft;
    private long loadNumber;
    private byte[] loadMessage = new byte[0];

    /** Thrown if the group could not be joined. */
    static final class JoinFailedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final StatusCode status;

        JoinFailedException(StatusCode status, String message) {
            super(message);
            this.status = status;
        }

        StatusCode status() {
            return status;
        }
    }

    /**
     * Creates the session for a join request.
     *
     * @throws IllegalArgumentException if the request is invalid
     */
    CpgSession(ControlBackend backend, ClientOutputBuffer clientOutputBuffer, ObjectNode request) {
        this.backend = backend;
        this.clientOutputBuffer = clientOutputBuffer;
        this.group = Base64.getDecoder().decode(StatusJson.text(request, "group"));
        this.pid = StatusJson.integer(request, "pid");
        if (group.length == 0 || group.length > MAX_GROUP_BYTES) {
            throw new IllegalArgumentException("a group name must have 1 to " + MAX_GROUP_BYTES + " bytes");
        }
    }

    /** Joins the group, sends the response, and then serves frames until the client disconnects. */
    void run(LineAndFrameReader input, byte[] joinedAnswer)
            throws IOException, InterruptedException, JoinFailedException {
        try {
            join(joinedAnswer);
            while (true) {
                int bytes = input.awaitFrames(CpgFrame.MAX_BODY);
                if (bytes == 0) {
                    return;
                }
                batch = input.buffer();
                next = input.offset();
                end = next + bytes;
                if (!backend.submit(this::sendBatch)) {
                    Thread.sleep(1);
                    continue;
                }
                batchDone.acquire();
                input.consume(bytes);
            }
        } catch (LineAndFrameReader.MalformedInputException malformed) {
            clientOutputBuffer.put(endFrame(StatusCode.INVALID_PARAM, String.valueOf(malformed.getMessage())));
        } finally {
            ControlSession.submitSurely(backend, this::close);
        }
    }

    private void join(byte[] joinedAnswer) throws InterruptedException, JoinFailedException {
        CompletableFuture<StatusCode> joined = new CompletableFuture<>();
        if (!backend.submit(node -> tryJoin(node, joined, joinedAnswer))) {
            throw new JoinFailedException(StatusCode.TRY_AGAIN, "the daemon is overloaded or stopping");
        }
        StatusCode status;
        try {
            status = joined.get(backend.clusterTimeoutMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw new JoinFailedException(
                    StatusCode.TIMEOUT, "timed out while waiting for the ring to accept the join");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
        if (status != StatusCode.OK) {
            throw new JoinFailedException(status, "the group could not be joined");
        }
    }

    private void tryJoin(NodeOperations node, CompletableFuture<StatusCode> joined, byte[] joinedAnswer) {
        if (ended) {
            return;
        }
        NodeOperations.CpgEndpoint mine = endpoint;
        GroupEventWriter told = groupEventWriter;
        if (mine == null || told == null) {
            told = new GroupEventWriter(clientOutputBuffer, joinedAnswer);
            mine = node.openCpg(told);
            endpoint = mine;
            groupEventWriter = told;
        }
        StatusCode status = mine.join(group, pid);
        switch (status) {
            case TRY_AGAIN -> node.whenRoom(() -> tryJoin(node, joined, joinedAnswer));
            case OK -> {
                told.answer();
                joined.complete(status);
            }
            default -> joined.complete(status);
        }
    }

    /** Sends until the batch is done or the ring's queue is full. In the second case it resumes when there is space. */
    private void sendBatch(NodeOperations node) {
        NodeOperations.CpgEndpoint mine = endpoint;
        if (ended || mine == null || clientOutputBuffer.isEnded()) {
            loadLeft = 0; // The client has disconnected.
            batchDone.release();
            return;
        }
        while (loadLeft > 0 || next < end) {
            StatusCode status = loadLeft > 0 ? sendLoadMessage(mine) : sendFrame(mine);
            if (status == StatusCode.TRY_AGAIN) {
                node.whenRoom(() -> sendBatch(node));
                return;
            }
            if (status != StatusCode.OK) {
                clientOutputBuffer.put(endFrame(status, "a message was refused"));
                clientOutputBuffer.end();
                break;
            }
        }
        batchDone.release();
    }

    private StatusCode sendFrame(NodeOperations.CpgEndpoint mine) {
        int length = CpgFrame.length(batch, next);
        int body = next + CpgFrame.HEAD;
        StatusCode status = switch (CpgFrame.type(batch, next)) {
            case CpgFrame.SEND -> mine.send(batch, body, length);
            case CpgFrame.LOAD -> beginLoad(body, length);
            default -> StatusCode.INVALID_PARAM;
        };
        if (status == StatusCode.OK) {
            next = body + length;
        }
        return status;
    }

    private StatusCode beginLoad(int body, int length) {
        if (length != CpgFrame.LOAD_BYTES) {
            return StatusCode.INVALID_PARAM;
        }
        int count = Endian.LITTLE.getInt(batch, body);
        int size = Endian.LITTLE.getInt(batch, body + 4);
        if (count < 0 || size < 1 || size > CpgFrame.MAX_PAYLOAD) {
            return StatusCode.INVALID_PARAM;
        }
        loadLeft = count;
        loadNumber = Endian.LITTLE.getLong(batch, body + 8);
        loadMessage = new byte[size];
        for (int i = Long.BYTES; i < size; i++) {
            loadMessage[i] = (byte) i;
        }
        return StatusCode.OK;
    }

    private StatusCode sendLoadMessage(NodeOperations.CpgEndpoint mine) {
        int numberBytes = Math.min(Long.BYTES, loadMessage.length);
        for (int i = 0; i < numberBytes; i++) {
            loadMessage[i] = (byte) (loadNumber >>> (8 * i));
        }
        StatusCode status = mine.send(loadMessage, 0, loadMessage.length);
        if (status == StatusCode.OK) {
            loadNumber++;
            loadLeft--;
        }
        return status;
    }

    private void close(NodeOperations node) {
        ended = true;
        if (endpoint != null) {
            endpoint.close();
            endpoint = null;
        }
    }

    private static byte[] endFrame(StatusCode status, String text) {
        byte[] words = text.getBytes(StandardCharsets.UTF_8);
        byte[] frame = new byte[CpgFrame.HEAD + 4 + words.length];
        CpgFrame.putHead(frame, 0, CpgFrame.END, 4 + words.length);
        Endian.LITTLE.putInt(frame, CpgFrame.HEAD, status.number());
        System.arraycopy(words, 0, frame, CpgFrame.HEAD + 4, words.length);
        return frame;
    }

    /**
     * Puts the group's events into the client's outbox, on the node's thread. It ensures that the response to the join
     * comes first, because in a single-node ring the first event arrives during the join.
     */
    private static final class GroupEventWriter implements CpgListener {
        private final ClientOutputBuffer clientOutputBuffer;
        private final byte[] head = new byte[CpgFrame.DELIVER_HEAD];
        private byte @Nullable [] answer;

        GroupEventWriter(ClientOutputBuffer clientOutputBuffer, byte[] answer) {
            this.clientOutputBuffer = clientOutputBuffer;
            this.answer = answer;
        }

        void answer() {
            if (answer != null) {
                clientOutputBuffer.put(answer);
                answer = null;
            }
        }

        @Override
        public void onDeliver(int nodeId, int pid, byte[] buffer, int offset, int length) {
            answer();
            CpgFrame.putHead(head, 0, CpgFrame.DELIVER, 8 + length);
            Endian.LITTLE.putInt(head, CpgFrame.HEAD, nodeId);
            Endian.LITTLE.putInt(head, CpgFrame.HEAD + 4, pid);
            clientOutputBuffer.put(head, head.length, buffer, offset, length);
        }

        @Override
        public void onConfigurationChange(List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
            answer();
            clientOutputBuffer.put(CpgFrame.configurationChange(members, left, joined));
        }

        @Override
        public void onEnd(ClusterAccessException cause) {
            answer();
            clientOutputBuffer.put(endFrame(cause.status(), String.valueOf(cause.getMessage())));
            clientOutputBuffer.end();
        }
    }
}
