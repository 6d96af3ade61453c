package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.quorate.ha.HaException;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.management.ValidatedParameters;

/** Reads and changes the groups, which exist only until the master has converted them to rules (spec 75 §4.3). */
record GroupOperations(HaFiles files) {
    static String migrated(String verb) {
        return "cannot " + verb + ": ha groups have been migrated to rules";
    }

    List<ObjectNode> list() {
        SectionFile groups = groups();
        return groups.sections().stream()
                .map(group -> Sections.json(groups, group, "group"))
                .toList();
    }

    ObjectNode read(String id) {
        requireGroups("read group");
        return Sections.json(groups(), find(id), "group");
    }

    void add(ValidatedParameters parameters) {
        requireGroups("create group");
        String id = parameters.text("group");
        files.change("create ha group failed: ", () -> {
            if (groups().get(id).isPresent()) {
                throw new HaException("ha group ID '" + id + "' already defined");
            }
            write(Section.of("group", id), parameters);
        });
    }

    void set(ValidatedParameters parameters) {
        requireGroups("update group");
        files.change("update ha group failed: ", () -> {
            Sections.requireUnchanged(groups(), parameters);
            write(find(parameters.text("group")), parameters);
        });
    }

    void remove(String id) {
        requireGroups("delete group");
        files.change("delete ha group failed: ", () -> {
            for (Resource resource : files.store.readResources().bySid().values()) {
                if (id.equals(resource.group())) {
                    throw new HaException("ha group is used by service '" + resource.sid() + "'");
                }
            }
            files.store.write(groups().without(find(id).id()));
        });
    }

    private void write(Section former, ValidatedParameters parameters) {
        Section group = Sections.updated(former, parameters);
        if (PropertyValues.list(group.get("nodes").orElse("")).isEmpty()) {
            throw new HaException("no nodes were specified");
        }
        files.store.write(groups().with(group.with(
                "nodes", PropertyValues.normalize("nodes", group.get("nodes").orElseThrow()))));
    }

    private SectionFile groups() {
        return files.store.readGroups().file();
    }

    private Section find(String id) {
        if (groups().isHeld(id)) {
            groups().requireIntact(id);
        }
        return groups().get(id).orElseThrow(() -> new HaException("no such ha group '" + id + "'"));
    }

    private void requireGroups(String verb) {
        if (!files.hasGroups()) {
            throw new HaException(migrated(verb));
        }
    }
}
