package org.quorate.ha.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.ha.config.SectionFormat.UNITS;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaException;
import org.quorate.ha.StatusVersion;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ManagerStatusJson;
import org.quorate.ha.status.QuorumRelaxation;

/** Tests the copies with writes that fail or overlap. */
class LastGoodCopiesTest {
    private static final String WEB = "systemd:web.service";

    private final Map<String, String> files = new HashMap<>();

    @BeforeEach
    void damageARecordedFile() {
        files.put(UNITS.path(), "systemd: web.service\n\nsystemd: db.service\n");
        copies(this::text, files::put).update(1);
        writeStatus(1);
        files.merge(UNITS.path(), "typo\n", String::concat);
        assertThat(units().isHeld("systemd:db.service")).isFalse();
    }

    private String text(String path) {
        return files.getOrDefault(path, "");
    }

    private static LastGoodCopies copies(UnaryOperator<String> contents, BiConsumer<String, String> writer) {
        return new LastGoodCopies(new ConfigurationReader(contents, _ -> {}), contents, writer, _ -> {});
    }

    private void writeStatus(long term) {
        ManagerStatus status = new ManagerStatus();
        status.masterNode = "n1";
        status.fencing = new FencingReport(QuorumRelaxation.NONE, new TreeMap<>(), new TreeSet<>());
        status.version = new StatusVersion(term, 1);
        files.put(PveStore.MANAGER_STATUS, ManagerStatusJson.format(status));
    }

    private SectionFile units() {
        return new ConfigurationReader(this::text, _ -> {}).read(UNITS);
    }

    @Test
    void aNewMasterWhoseFirstWriteFailsKeepsTheMeaning() {
        String firstStatus = text(PveStore.MANAGER_STATUS);
        LastGoodCopies master = copies(this::text, (path, content) -> {
            HaException.require(!text(PveStore.MANAGER_STATUS).equals(firstStatus), "no quorum");
            files.put(path, content);
        });
        master.update(2);
        writeStatus(2);
        master.update(2);
        assertThat(units().isHeld("systemd:db.service")).isFalse();
    }

    @Test
    void theMasterDoesNotUndoARemovalThatOverlapsWithItsRound() {
        SectionFile removal = units().without(WEB);
        files.put(UNITS.path(), removal.text());
        UnaryOperator<String> overtaken = path -> {
            String text = text(path);
            if (path.equals(ConfigurationReader.lastGoodPath(UNITS.path()))) {
                copies(this::text, files::put).noteWritten(removal);
            }
            return text;
        };
        copies(overtaken, files::put).update(1);
        assertThat(units().get(WEB)).isEmpty();
    }
}
