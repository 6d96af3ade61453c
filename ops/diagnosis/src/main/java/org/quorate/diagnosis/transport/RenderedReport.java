package org.quorate.diagnosis.transport;

import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.EOFException;
import java.io.IOException;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.diagnosis.fact.ClusterFacts;

/**
 * The doctor's report as the command prints it.
 *
 * @param hasLateAnswer whether a running node is missing from it, because its answer came too late
 */
public record RenderedReport(String text, int exitStatus, boolean hasLateAnswer) {
    /** Runs the checks and formats their findings. */
    @FunctionalInterface
    public interface Renderer {
        RenderedReport render(ClusterFacts cluster, ReportRequest request);

        /** Announces a call of {@link #render}, so that it can be prepared while the nodes are being queried. */
        default void prepare() {}
    }

    void writeTo(DataOutput out) throws IOException {
        byte[] bytes = text.getBytes(SurrogateEscape.CHARSET);
        out.writeByte(exitStatus);
        out.writeBoolean(hasLateAnswer);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static RenderedReport readFrom(DataInputStream in) throws IOException {
        int exitStatus = in.readUnsignedByte();
        boolean hasLateAnswer = in.readBoolean();
        int length = in.readInt();
        byte[] bytes = in.readAllBytes();
        if (bytes.length != length) {
            throw new EOFException("the report is incomplete");
        }
        return new RenderedReport(new String(bytes, SurrogateEscape.CHARSET), exitStatus, hasLateAnswer);
    }
}
