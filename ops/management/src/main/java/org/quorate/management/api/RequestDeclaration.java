package org.quorate.management.api;

import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;

/**
 * A request as a client sees it.
 *
 * @param request the method and the path, such as {@code GET /nodes/{node}/status}
 */
public record RequestDeclaration(String request, RequestSummary summary, AccessLevel level, ParameterSchema schema) {
    public String method() {
        return request.substring(0, request.indexOf(' '));
    }

    public String path() {
        return request.substring(request.indexOf(' ') + 1);
    }
}
