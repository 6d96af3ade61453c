package org.quorate.diagnosis.preflight;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Builds the JSON document {@code quorate.ha-preflight} (docs/reference/json.md). */
public final class PreflightJson {
    private PreflightJson() {}

    /** Returns the document for a result of {@link Preflight#of}. */
    public static ObjectNode of(Optional<Preflight> result) {
        Preflight preflight = result.orElse(new Preflight(List.of(), List.of()));
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("schema", "quorate.ha-preflight")
                .put("version", 1)
                .put("status", lower(preflight.readiness()))
                .put("summary", result.map(Preflight::summary).orElse(Preflight.NO_SERVICES));
        add(json.putArray("obstacles"), preflight.obstacles());
        ArrayNode losses = json.putArray("losses");
        preflight.losses().forEach(loss -> describe(losses.addObject(), loss));
        return json;
    }

    private static void describe(ObjectNode json, NodeLoss loss) {
        json.put("node", loss.node())
                .put("status", lower(loss.readiness()))
                .put("takeover_seconds", boxed(loss.seconds()));
        add(json.putArray("obstacles"), loss.obstacles());
        ArrayNode services = json.putArray("services");
        for (Failover service : loss.services()) {
            ObjectNode each = services.addObject()
                    .put("sid", service.sid())
                    .put("target", service.target().isEmpty() ? null : service.target())
                    .put("status", lower(loss.readinessOf(service)))
                    .put("seconds", boxed(loss.secondsOf(service)));
            add(each.putArray("obstacles"), service.obstacles());
            add(each.putArray("elsewhere"), service.elsewhere());
            ArrayNode replicas = each.putArray("replicas");
            service.replicas()
                    .forEach(replica -> replicas.addObject()
                            .put("node", replica.node())
                            .put("volume", replica.volume())
                            .put("status", lower(Readiness.of(replica.obstacle().stream())))
                            .put(
                                    "age_seconds",
                                    replica.seconds().isPresent()
                                            ? replica.seconds().getAsLong()
                                            : null));
        }
    }

    private static void add(ArrayNode array, List<Obstacle> obstacles) {
        obstacles.forEach(each -> array.addObject()
                .put("kind", lower(each.kind()))
                .put("node", each.node().isEmpty() ? null : each.node())
                .put("text", each.text()));
    }

    private static @Nullable Integer boxed(OptionalInt number) {
        return number.isPresent() ? number.getAsInt() : null;
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
