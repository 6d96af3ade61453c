package org.quorate.simulation.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The expected state of a file, as tracked by the only worker that changes it. */
public final class ExpectedFileState {
    private final String path;
    private final List<WriteAcknowledgement> acknowledgements = new ArrayList<>();
    private byte @Nullable [] content;
    private boolean isDoubtful;

    ExpectedFileState(String path) {
        this.path = path;
    }

    /** Records an acknowledged change, after which the file has this content, or is deleted if the content is null. */
    void becomes(byte @Nullable [] newContent, WriteAcknowledgement acknowledgement) {
        content = newContent;
        acknowledgements.add(acknowledgement);
    }

    /** Records a change whose outcome is unknown. */
    void mayHaveChanged() {
        isDoubtful = true;
    }

    public String path() {
        return path;
    }

    /** Returns the expected content, or null if the file is deleted. The caller must not modify it. */
    public byte @Nullable [] content() {
        return content;
    }

    /** Returns whether the outcome of a change is unknown. */
    public boolean isDoubtful() {
        return isDoubtful;
    }

    /** Returns the acknowledgements of all changes to the file. */
    public List<WriteAcknowledgement> acknowledgements() {
        return Collections.unmodifiableList(acknowledgements);
    }
}
