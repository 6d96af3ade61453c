package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Inspects the source of a mount, without opening it. */
record MountRequirements(Inspection inspection) {
    private static final Pattern TAG = Pattern.compile("(?i)(?:-[ul] *|(?:--)?(?:uuid|label)[= ])(.+)");

    void inspect(String source, String type) throws IOException {
        new CephRequirements(inspection).mount(source, type);
        if (type.matches("nfs4?|cifs|glusterfs")) {
            inspection.require("the mount helper", "/sbin/mount." + type);
            return;
        }
        Matcher tag = TAG.matcher(source);
        if (tag.matches()) {
            inspection.compare(
                    InspectedMachine.ROOT,
                    "/dev/disk/by-" + (source.matches("(?i)-*u.*") ? "uuid/" : "label/") + tag.group(1));
        } else if (inspection.require("the device", source)
                && !source.startsWith("/dev/drbd")
                && inspection
                        .machine
                        .run("lsblk", "--nodeps", "--noheadings", "--output=RO", "--", source)
                        .output()
                        .strip()
                        .equals("1")) {
            inspection.problem("the device " + source + " is read-only");
        }
    }
}
