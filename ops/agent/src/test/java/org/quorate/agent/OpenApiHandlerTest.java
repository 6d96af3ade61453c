package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.agent.acts.DashboardActionHandler;
import org.quorate.agent.http.Router;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.diagnosis.transport.FactsResponse;
import org.quorate.host.ApiClient;
import org.quorate.management.ParameterSchema;
import org.quorate.management.api.ClusterApi;
import org.quorate.management.linux.LinuxManagedHost;

class OpenApiHandlerTest {
    private final JsonNode description = served();
    private final Map<String, ParameterSchema> requests = new HashMap<>();
    private final NodeFacts facts = NodeFacts.unknown("pve1", 0, "not asked");

    OpenApiHandlerTest() {
        requests.putAll(new ClusterApi(LinuxManagedHost.INSTANCE, System.out::println).requests());
        requests.putAll(new DashboardActionHandler(() -> facts, System.out::println).requests());
        requests.put("GET " + FactsResponse.PATH, ParameterSchema.NONE);
    }

    private static JsonNode served() {
        try {
            FakeExchange exchange = new FakeExchange("GET " + OpenApiHandler.PATH, "", "127.0.0.1");
            new Router(OpenApiHandler.routes()).handle(exchange);
            return new ObjectMapper().readTree(exchange.responseText());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the operations below the API's prefix, named as {@link ClusterApi} names them. */
    private Map<String, JsonNode> operations() {
        Map<String, JsonNode> operations = new TreeMap<>();
        description
                .path("paths")
                .forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
                    if (path.startsWith(ApiClient.PREFIX)) {
                        operations.put(
                                method.toUpperCase(Locale.ROOT) + ' ' + path.substring(ApiClient.PREFIX.length()),
                                operation);
                    }
                }));
        return operations;
    }

    @Test
    void eachHasTheParametersThatItTakes() {
        Map<String, JsonNode> operations = operations();
        requests.forEach((request, parameterSchema) -> {
            JsonNode operation = operations.getOrDefault(request, description.path(request));
            JsonNode form = operation.at("/requestBody/content/application~1x-www-form-urlencoded/schema");
            List<String> names = new ArrayList<>();
            List<String> required = new ArrayList<>();
            form.path("properties").fieldNames().forEachRemaining(names::add);
            form.path("required").forEach(name -> required.add(name.asText()));
            for (JsonNode parameter : operation.path("parameters")) {
                names.add(parameter.path("name").asText());
                if (parameter.path("required").asBoolean()) {
                    required.add(names.getLast());
                }
            }
            assertThat(names)
                    .as(request)
                    .containsExactlyInAnyOrderElementsOf(
                            parameterSchema.formats().keySet());
            assertThat(required).as(request).containsExactlyInAnyOrderElementsOf(parameterSchema.required());
        });
    }

    @Test
    void theFactsHaveWhatItSays() {
        assertThat(description.at("/components/schemas/Facts/properties").properties())
                .isNotEmpty()
                .allMatch(member -> FactsJson.write(facts).has(member.getKey()));
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        assertThat(description.findValuesAsText("$ref"))
                .isNotEmpty()
                .allMatch(reference -> description.at(reference.substring(1)).isObject());
    }
}
