package org.quorate.ha.store;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.quorate.ha.HaException;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;

/** Writes the copies from which {@link ConfigurationReader} takes the meaning of damaged sections. */
final class LastGoodCopies {
    private record Meaning(SectionFile file, String text) {}

    private final ConfigurationReader configuration;
    private final UnaryOperator<String> contents;
    private final BiConsumer<String, String> writer;
    private final Consumer<String> warnings;
    private final Map<SectionFormat, Meaning> meanings = new EnumMap<>(SectionFormat.class);

    LastGoodCopies(
            ConfigurationReader configuration,
            UnaryOperator<String> contents,
            BiConsumer<String, String> writer,
            Consumer<String> warnings) {
        this.configuration = configuration;
        this.contents = contents;
        this.writer = writer;
        this.warnings = warnings;
    }

    /** Brings all copies up to date, and logs what each new damage leads to. A failure must not delay a recovery, so it is only logged. */
    void update(long statusTerm) {
        try {
            String term = statusTerm + "\n";
            if (!contents.apply(ConfigurationReader.TERM).equals(term)) {
                configuration.noteUnrecordedTerm(statusTerm);
            }
            for (SectionFormat format : SectionFormat.values()) {
                String copy = ConfigurationReader.lastGoodPath(format.path());
                String recorded = contents.apply(copy);
                String meaning = meaningOf(configuration.read(format));
                // The master holds no lock, and must not undo what a command has recorded meanwhile.
                if (!meaning.equals(recorded) && contents.apply(copy).equals(recorded)) {
                    writer.accept(copy, meaning);
                }
            }
            keep(DatacenterConfig.PATH, configuration.readDatacenter().meaning());
            writeIfChanged(ConfigurationReader.TERM, term);
            configuration.noteTermRecorded();
        } catch (HaException failure) {
            warnings.accept("unable to record the last good configuration, trying again in the next round - "
                    + failure.getMessage());
        }
    }

    private String meaningOf(SectionFile file) {
        Meaning last = meanings.get(file.format());
        if (last == null || !last.file().equals(file)) {
            file.consequences().forEach(warnings);
            last = new Meaning(file, file.meaning());
            meanings.put(file.format(), last);
        }
        return last.text();
    }

    /** Records a command's change at once. While the file is damaged, only this tells a removal from a section that was lost. */
    void noteWritten(SectionFile file) {
        if (!contents.apply(ConfigurationReader.TERM).isEmpty()) {
            keep(file.format().path(), file.meaning());
        }
    }

    /** Changes what a damaged section means, and leaves its text alone. */
    void amend(SectionFile file, Section section) {
        Map<String, Section> sections = file.byKey();
        sections.put(file.format().key(section), section);
        keep(
                file.format().path(),
                new SectionFile(file.format(), List.copyOf(sections.values()), "", List.of(), "", file.damage())
                        .meaning());
    }

    private void keep(String path, String meaning) {
        writeIfChanged(ConfigurationReader.lastGoodPath(path), meaning);
    }

    private void writeIfChanged(String path, String content) {
        if (!contents.apply(path).equals(content)) {
            writer.accept(path, content);
        }
    }
}
