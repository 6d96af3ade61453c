package org.quorate.architecture.compatibility;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.agent.OpenApiDocument;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.FactsJson;

/**
 * Lists routes, and the members and enumerated values of JSON documents. The routes come from the OpenAPI description that the agent serves,
 * and the output of commands from its schemas; the tests of those modules compare both with the running code.
 */
final class JsonNames {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Set<String> names = new TreeSet<>();

    private JsonNames() {}

    /** Reads the schemas in the given directory. */
    static Set<String> names(Path schemas) throws IOException {
        JsonNames found = new JsonNames();
        try (Stream<Path> files = Files.list(schemas)) {
            for (Path file : files.toList()) {
                JsonNode schema = JSON.readTree(file.toFile());
                found.addSchema("json " + schema.path("title").asText() + ' ', schema, schema);
            }
        }
        found.addRoutes(OpenApiDocument.generate());
        found.addFacts("json facts ", FactsJson.MAPPER.constructType(NodeFacts.class));
        return found.names;
    }

    private void addRoutes(JsonNode api) {
        api.path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                    String route = "route " + path + ' ' + method.toUpperCase(Locale.ROOT);
                    names.add(route);
                    for (JsonNode parameter : operation.path("parameters")) {
                        String name =
                                route + " takes ." + parameter.path("name").asText();
                        names.add(name);
                        addSchema(name, parameter.path("schema"), api);
                    }
                    operation
                            .at("/requestBody/content")
                            .forEach(body -> addSchema(route + " takes ", body.path("schema"), api));
                    operation
                            .at("/responses/200/content")
                            .forEach(body -> addSchema(route + " gives ", body.path("schema"), api));
                }));
        api.at("/components/responses")
                .forEachEntry((name, response) -> response.path("content")
                        .forEach(body -> addSchema("route * error ", body.path("schema"), api)));
    }

    /** Adds the members below a path, written as jq writes them. The schemas have no circular references. */
    private void addSchema(String path, JsonNode schema, JsonNode document) {
        if (schema.isObject()) {
            schema.path("properties").forEachEntry((member, type) -> {
                names.add(path + '.' + member);
                addSchema(path + '.' + member, type, document);
            });
            addSchema(path + "[]", schema.path("items"), document);
            addSchema(path + ".*", schema.path("additionalProperties"), document);
            for (String combination : List.of("oneOf", "anyOf", "allOf")) {
                schema.path(combination).forEach(part -> addSchema(path, part, document));
            }
            if (schema.has("$ref")) {
                addSchema(path, document.at(schema.path("$ref").asText().substring(1)), document);
            }
            schema.path("enum").forEach(value -> names.add(path + " = " + value));
            if (schema.has("const")) {
                names.add(path + " = " + schema.path("const"));
            }
        }
    }

    /** Nodes of different releases exchange their facts, which Jackson writes from the records. */
    private void addFacts(String path, JavaType type) {
        if (type.isContainerType()) {
            addFacts(path + (type.isMapLikeType() ? ".*" : "[]"), type.getContentType());
        } else if (type.isRecordType()) {
            BeanDescription record = FactsJson.MAPPER.getSerializationConfig().introspect(type);
            // A record with @JsonValue is written as that value, and has no members.
            if (record.findJsonValueAccessor() == null) {
                record.findProperties().forEach(property -> {
                    names.add(path + '.' + property.getName());
                    addFacts(path + '.' + property.getName(), property.getPrimaryType());
                });
            }
        } else if (type.isEnumType()) {
            for (Object constant : type.getRawClass().getEnumConstants()) {
                names.add(path + " = " + FactsJson.MAPPER.<JsonNode>valueToTree(constant));
            }
        }
    }
}
