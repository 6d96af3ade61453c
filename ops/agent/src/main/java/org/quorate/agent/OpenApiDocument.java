package org.quorate.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agent.acts.DashboardActionHandler;
import org.quorate.host.ApiClient;
import org.quorate.management.ParameterFormat;
import org.quorate.management.RequestSummary;
import org.quorate.management.api.RequestDeclaration;
import org.quorate.management.ha.AddressReports;
import org.quorate.management.ha.UnitReports;
import org.quorate.management.peer.ApiJson;

/**
 * Generates the OpenAPI document from the declarations of the requests. The resource {@code openapi-base.json} has the
 * rest: the pages outside the API, and the named schemas of answers.
 */
public final class OpenApiDocument {
    private static final Pattern WORD_START = Pattern.compile("[^a-z]+([a-z]?)");

    private OpenApiDocument() {}

    public static JsonNode generate() {
        try (InputStream base =
                Objects.requireNonNull(OpenApiDocument.class.getResourceAsStream("openapi-base.json"))) {
            JsonNode document = ApiJson.MAPPER.readTree(base);
            for (RequestDeclaration request : ApiRoutes.declarations()) {
                document.withObjectProperty("paths")
                        .withObjectProperty(ApiClient.PREFIX + request.path())
                        .set(request.method().toLowerCase(Locale.ROOT), operation(request));
            }
            return document;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode operation(RequestDeclaration request) {
        ObjectNode operation = ApiJson.object()
                .put("operationId", operationId(request))
                .put("summary", request.summary().text());
        operation.putArray("tags").add(tag(request));
        addSecurity(request, operation.putArray("security"));
        addParameters(request, operation);
        addResponses(request.summary(), operation.putObject("responses"));
        return operation;
    }

    /** Generated clients name their methods after these ids, and their classes after the tags. */
    private static String operationId(RequestDeclaration request) {
        return WORD_START
                .matcher(request.request().toLowerCase(Locale.ROOT).replace("{", "by "))
                .replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    private static String tag(RequestDeclaration request) {
        String path = request.path();
        if (request.equals(ApiRoutes.FACTS) || request.equals(ApiRoutes.LOAD)) {
            return "monitoring";
        }
        if (path.startsWith(DashboardActionHandler.PATH)) {
            return "acts";
        }
        if (path.startsWith("/quorate/ha/") || path.equals(UnitReports.PATH) || path.equals(AddressReports.PATH)) {
            return "ha";
        }
        return path.startsWith("/quorate/") ? "nodes" : "proxmox";
    }

    private static void addSecurity(RequestDeclaration request, ArrayNode alternatives) {
        ObjectNode login = alternatives.addObject();
        login.putArray("ticket");
        if (!request.method().equals("GET")) {
            login.putArray("csrf");
        }
        switch (request.level()) {
            case HA_OPERATOR, AUDITOR, LOGGED_IN -> alternatives.addObject().putArray("token");
            case ANYBODY -> alternatives.insertObject(0);
            case ROOT, INVITED -> {}
        }
    }

    private static void addParameters(RequestDeclaration request, ObjectNode operation) {
        boolean hasBody = List.of("POST", "PUT").contains(request.method());
        ObjectNode form = ApiJson.object().put("type", "object");
        // Generated clients take the required parameters by position.
        Set<String> names = new LinkedHashSet<>(request.schema().required());
        names.addAll(request.schema().formats().keySet());
        for (String name : names) {
            ParameterFormat format =
                    Objects.requireNonNull(request.schema().formats().get(name));
            JsonNode schema = ApiJson.MAPPER.valueToTree(format.jsonSchema());
            boolean isRequired = request.schema().required().contains(name);
            boolean isInPath = request.path().contains('{' + name + '}');
            if (isInPath || !hasBody) {
                operation
                        .withArrayProperty("parameters")
                        .addObject()
                        .put("name", name)
                        .put("in", isInPath ? "path" : "query")
                        .put("required", isRequired)
                        .set("schema", schema);
            } else {
                form.withObjectProperty("properties").set(name, schema);
                if (isRequired) {
                    form.withArrayProperty("required").add(name);
                }
            }
        }
        if (form.has("properties")) {
            operation
                    .putObject("requestBody")
                    .put("required", form.has("required"))
                    .putObject("content")
                    .putObject("application/x-www-form-urlencoded")
                    .set("schema", form);
        }
    }

    private static void addResponses(RequestSummary summary, ObjectNode responses) {
        ObjectNode envelope = responses
                .putObject("200")
                .put("description", "Success.")
                .putObject("content")
                .putObject("application/json")
                .putObject("schema")
                .put("type", "object");
        envelope.putArray("required").add("data");
        ObjectNode data = envelope.putObject("properties").putObject("data");
        ObjectNode value = summary.isList() ? data.put("type", "array").putObject("items") : data;
        if (Character.isUpperCase(summary.dataType().charAt(0))) {
            value.put("$ref", "#/components/schemas/" + summary.dataType());
        } else {
            value.put("type", summary.dataType());
        }
        responses.putObject("default").put("$ref", "#/components/responses/Refusal");
    }
}
