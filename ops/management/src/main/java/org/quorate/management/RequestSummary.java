package org.quorate.management;

/**
 * What the OpenAPI document says about a request, besides its parameters and permissions.
 *
 * @param dataType the type of the answer's data, or of its items: a type of JSON Schema such as {@code object}, or the
 *     capitalized name of a schema in the agent's {@code openapi-base.json}
 */
public record RequestSummary(String text, String dataType, boolean isList) {
    /** Describes a request whose answer has no data. */
    public static RequestSummary change(String text) {
        return value("null", text);
    }

    public static RequestSummary object(String text) {
        return value("object", text);
    }

    public static RequestSummary value(String dataType, String text) {
        return new RequestSummary(text, dataType, false);
    }

    public static RequestSummary list(String text) {
        return list("object", text);
    }

    public static RequestSummary list(String itemType, String text) {
        return new RequestSummary(text, itemType, true);
    }
}
