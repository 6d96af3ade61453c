package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;
import org.quorate.agent.http.Router;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.probe.FactsJson;

class OpenApiHandlerTest {
    private final JsonNode description = served();
    private final NodeFacts facts = NodeFacts.unknown("pve1", 0, "not asked");

    private static JsonNode served() {
        try {
            FakeExchange exchange = new FakeExchange("GET " + OpenApiHandler.PATH, "", "127.0.0.1");
            new Router(OpenApiHandler.routes()).handle(exchange);
            return new ObjectMapper().readTree(exchange.responseText());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anOperationFollowsFromItsDeclaration() throws IOException {
        assertThat(description.path("paths").path("/api2/json/quorate/ha/resources/{sid}/stop"))
                .isEqualTo(new ObjectMapper().readTree("""
                        {"post": {
                          "operationId": "postQuorateHaResourcesBySidStop",
                          "summary": "Ask the master to stop a service, with a timeout in seconds",
                          "tags": ["ha"],
                          "security": [{"ticket": [], "csrf": []}, {"token": []}],
                          "parameters": [
                            {"name": "sid", "in": "path", "required": true, "schema": {"type": "string", "maxLength": 263}}],
                          "requestBody": {"required": true, "content": {"application/x-www-form-urlencoded": {"schema": {
                            "type": "object",
                            "required": ["timeout"],
                            "properties": {"timeout": {"type": "integer", "minimum": 0, "maximum": 2147483647}}}}}},
                          "responses": {
                            "200": {"description": "Success.", "content": {"application/json": {"schema": {
                              "type": "object", "required": ["data"], "properties": {"data": {"type": "null"}}}}}},
                            "default": {"$ref": "#/components/responses/Refusal"}}}}
                        """));
    }

    @Test
    void thePropertiesOfResourcesHaveTheirRanges() {
        JsonNode timeout = description
                .path("paths")
                .path("/api2/json/cluster/ha/resources")
                .findPath("check-timeout");
        assertThat(timeout.path("type").asText()).isEqualTo("integer");
        assertThat(timeout.path("maximum").asInt()).isEqualTo(600);
    }

    @Test
    void operationsHaveDistinctIds() {
        assertThat(description.findValuesAsText("operationId"))
                .contains("getClusterHaStatusManagerStatus")
                .doesNotHaveDuplicates();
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
