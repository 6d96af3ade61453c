package org.quorate.ha.daemons.linux;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.LoadFigures;

/** Reads the load figures for one forecast, by scheduler. It reads them once, although every round asks for them. */
public final class ForecastLoads implements Function<String, LoadFigures> {
    private final ClusterView view;
    private final Map<String, LoadFigures> figures = new HashMap<>();

    /** Creates a reader for this machine, which has the given node name. */
    public ForecastLoads(String node, ClusterFileSystem files) {
        view = new PveClusterView(node, files, () -> true, null, new Pve2StatusService());
    }

    @Override
    public LoadFigures apply(String scheduler) {
        return figures.computeIfAbsent(scheduler, _ -> {
            view.refresh();
            return view.loadFigures(scheduler);
        });
    }
}
