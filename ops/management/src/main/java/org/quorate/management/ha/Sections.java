package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.quorate.ha.HaException;
import org.quorate.ha.ValueSyntax;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Converts between the sections of the HA configuration files and the parameters and answers of requests. */
final class Sections {
    private Sections() {}

    /** Returns the section with the properties that the parameters set, and without those in the parameter {@code delete}. */
    static Section updated(Section section, ValidatedParameters parameters) {
        return updated(section, parameters, PropertyValues.list(parameters.text("delete")));
    }

    /** Returns the section with those of its properties that the parameters set, and without the deleted ones. */
    static Section updated(Section section, ValidatedParameters parameters, List<String> deleted) {
        Section result = section;
        for (String key : deleted) {
            if (!SectionFormat.hasKey(section.type(), key)) {
                throw new HaException("no such option '" + key + "'");
            }
            if (SectionFormat.requiredKeys(section.type()).contains(key)) {
                throw new HaException("unable to delete required option '" + key + "'");
            }
            if (parameters.has(key)) {
                throw new HaException("cannot set and delete property '" + key + "' at the same time!");
            }
            result = result.without(key);
        }
        for (String key : SectionFormat.keys(section.type())) {
            // A rule with the key 'disable' is off whatever its value, so 0 is never stored (spec 75 §2.2).
            if (parameters.has(key) && (!key.equals("disable") || parameters.isOn(key))) {
                result = result.with(key, stored(section.type(), key, parameters));
            }
        }
        return result;
    }

    private static String stored(String type, String key, ValidatedParameters parameters) {
        String value = parameters.text(key).strip();
        return switch (PropertyValues.syntax(type, key)) {
            case ValueSyntax.Flag _ -> parameters.isOn(key) ? "1" : "0";
            case ValueSyntax.Count _, ValueSyntax.Range _ ->
                PropertyValues.check(type, key, Integer.toString(Integer.parseInt(value)));
            case ValueSyntax.OneOf _, ValueSyntax.Text _ -> value;
        };
    }

    static void requireUnchanged(SectionFile file, ValidatedParameters parameters) {
        if (!parameters.text("digest").isEmpty() && !parameters.text("digest").equals(file.digest())) {
            throw new HaException("detected modified configuration - file changed by other user? Try again.");
        }
    }

    /** Returns a section with its type, the digest of its file, and its key under the given name. */
    static ObjectNode json(SectionFile file, Section section, String keyName) {
        ObjectNode json =
                ApiJson.object().put(keyName, file.format().key(section)).put("type", section.type());
        putProperties(json, file, section);
        return json.put("digest", file.digest());
    }

    static void putProperties(ObjectNode json, SectionFile file, Section section) {
        section.properties().forEach((key, value) -> {
            switch (PropertyValues.syntax(section.type(), key)) {
                case ValueSyntax.Flag _, ValueSyntax.Count _, ValueSyntax.Range _ ->
                    json.put(key, Integer.parseInt(value));
                case ValueSyntax.OneOf _, ValueSyntax.Text _ ->
                    json.put(key, file.format() == SectionFormat.RULES ? PropertyValues.normalize(key, value) : value);
            }
        });
    }
}
