package org.quorate.clusterfs.rrd;

import java.util.ArrayList;
import java.util.List;

/** The three kinds of RRD files in the formats of Proxmox VE 9 and 8, and the columns of each (spec 60 §5.5). */
public enum RrdFormat {
    NODE(
            "pve-node-9.0",
            "loadavg maxcpu cpu iowait memtotal memused swaptotal swapused roottotal rootused",
            "netin netout",
            "memavailable arcsize pressurecpusome pressureiosome pressureiofull pressurememorysome pressurememoryfull"),
    GUEST(
            "pve-vm-9.0",
            "maxcpu cpu maxmem mem maxdisk disk",
            "netin netout diskread diskwrite",
            "memhost pressurecpusome pressurecpufull pressureiosome pressureiofull pressurememorysome"
                    + " pressurememoryfull"),
    STORAGE("pve-storage-9.0", "total used", "", ""),
    NODE_OF_VE_8("pve2-node", NODE, 12),
    GUEST_OF_VE_8("pve2-vm", GUEST, 10),
    STORAGE_OF_VE_8("pve2-storage", STORAGE, 2);

    /** The interval between two values, in seconds. */
    public static final int STEP = 60;

    private static final String LIMITS = ":120:0:U";
    private static final List<String> FUNCTIONS = List.of("AVERAGE", "MAX");
    /** The archives, each as the number of steps per row and the number of rows. */
    private static final List<String> ROWS = List.of("1:1440", "30:1440", "360:1440", "10080:570");

    private static final List<String> ROWS_OF_VE_8 = List.of("1:70", "30:70", "180:70", "720:70", "10080:70");

    private final String directory;
    private final boolean isOfVe8;
    private final List<String> sources = new ArrayList<>();

    RrdFormat(String directory, String gauges, String counters, String moreGauges) {
        this.directory = directory;
        this.isOfVe8 = false;
        add(gauges, "GAUGE");
        add(counters, "DERIVE");
        add(moreGauges, "GAUGE");
    }

    /** Proxmox VE 9 has only appended columns. */
    RrdFormat(String directory, RrdFormat later, int columns) {
        this.directory = directory;
        this.isOfVe8 = true;
        sources.addAll(later.sources.subList(0, columns));
    }

    /** Returns the format in which Proxmox VE 8 reads the same values. */
    RrdFormat ofVe8() {
        return switch (this) {
            case NODE, NODE_OF_VE_8 -> NODE_OF_VE_8;
            case GUEST, GUEST_OF_VE_8 -> GUEST_OF_VE_8;
            case STORAGE, STORAGE_OF_VE_8 -> STORAGE_OF_VE_8;
        };
    }

    private void add(String names, String type) {
        for (String name : names.split(" ")) {
            if (!name.isEmpty()) {
                sources.add("DS:" + name + ":" + type + LIMITS);
            }
        }
    }

    /** Returns the format's subdirectory within the RRD directory. */
    String directory() {
        return directory;
    }

    /** Returns the number of values per timestamp. */
    public int columns() {
        return sources.size();
    }

    /** Returns the data sources followed by the archives, as arguments for {@code rrdtool create}. */
    public List<String> definitions() {
        List<String> all = new ArrayList<>(sources);
        for (String function : FUNCTIONS) {
            (isOfVe8 ? ROWS_OF_VE_8 : ROWS).forEach(rows -> all.add("RRA:" + function + ":0.5:" + rows));
        }
        return all;
    }
}
