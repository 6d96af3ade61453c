package org.quorate.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.ipc.message.CmapMessages;
import org.quorate.ipc.message.HandleRequest;
import org.quorate.ipc.message.IpcMessage;

class CmapRequestsTest {
    private static final IpcMessage FINALIZE = new HandleRequest(CmapMessages.ITERATION_FINALIZE, 0);

    private final List<IpcMessage> sent = new ArrayList<>();

    /**
     * Returns requests to a node that starts an iteration with handle 0, and then does not answer the request for its
     * first key.
     */
    private CmapRequests<IOException> stalling(boolean outlivesFailures) {
        return new CmapRequests<>(new IpcServiceCaller<>() {
            @Override
            public <T> T call(String what, IpcMessage request, IpcMessageDecoder<T> decoder) {
                sent.add(request);
                return Objects.requireNonNull(decoder.decode(new byte[64], 0, 64));
            }

            @Override
            public <T> Optional<T> callUnless(
                    StatusCode absent, String what, IpcMessage request, IpcMessageDecoder<T> decoder)
                    throws IOException {
                throw failure(StatusCode.TIMEOUT, what, null);
            }

            @Override
            public void callOnce(String what, IpcMessage request) throws IOException {
                call(what, request);
            }

            @Override
            public IOException failure(StatusCode status, String message, @Nullable Throwable cause) {
                return new IOException(status + ": " + message, cause);
            }

            @Override
            public boolean outlivesFailures() {
                return outlivesFailures;
            }
        });
    }

    @Test
    void aSessionReleasesTheHandleOfAFailedListing() {
        assertThatThrownBy(() -> stalling(true).keys("totem.")).hasMessage("TIMEOUT: listing totem.");
        assertThat(sent).endsWith(FINALIZE);
    }

    @Test
    void aToolDoesNotWaitASecondTimeAfterAFailedListing() {
        assertThatThrownBy(() -> stalling(false).keys("totem.")).hasMessage("TIMEOUT: listing totem.");
        assertThat(sent).hasSize(1).doesNotContain(FINALIZE);
    }

    @Test
    void aKeyThatIsTooLongIsNotSent() {
        assertThatThrownBy(() -> stalling(false).delete("é".repeat(128))).hasMessageStartingWith("NAME_TOO_LONG");
        assertThat(sent).isEmpty();
    }
}
