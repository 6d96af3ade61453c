package org.quorate.ha.spi;

import java.util.Map;

/**
 * The input of the schedulers. A node or service without figures is left out.
 *
 * @param services by service id
 * @param runningGuests the node of each guest that runs, managed or not, by service id
 */
public record LoadFigures(Map<String, Load> nodes, Map<String, Load> services, Map<String, String> runningGuests) {
    public static final LoadFigures NONE = new LoadFigures(Map.of(), Map.of(), Map.of());
}
