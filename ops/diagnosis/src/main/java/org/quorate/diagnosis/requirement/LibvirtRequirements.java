package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Inspects the XML file of a libvirt domain. It does not call virsh, which would start libvirtd through its socket. */
record LibvirtRequirements(Inspection inspection) {
    private static final Pattern MEMORY = Pattern.compile("<memory\\b(?:[^>]*unit=['\"](\\w))?[^>]*>\\s*(\\d{1,15})");

    void inspect(String file) throws IOException {
        new CommandRequirements(inspection).program("virsh", InspectedMachine.ROOT);
        inspection.compare(InspectedMachine.ROOT, "/usr/sbin/libvirtd");
        if (!inspection
                .machine
                .run("systemctl", "is-active", "libvirtd.service", "libvirtd.socket", "virtqemud.socket")
                .output()
                .lines()
                .toList()
                .contains("active")) {
            inspection.problem("neither libvirtd.service nor its socket is active");
        }
        if (!inspection.require("the domain's definition", file)) {
            return;
        }
        String xml = inspection.machine.read(file).replaceAll("(?s)<!--.*?-->", "");
        if (!xml.contains("</domain>")) {
            inspection.problem(file + " is not a complete definition of a domain");
        }
        for (String disk : Inspection.matches(
                "<source\\b[^>]* (?:file|dev|dir)=['\"](/[^'\"]*)(?![^>]*startupPolicy)['\"]", xml)) {
            inspection.require("the disk", disk);
        }
        for (String path : Inspection.matches("<(?:emulator|loader|kernel|initrd)\\b[^>]*>(/[^<]*)", xml)) {
            inspection.require("the file", path);
        }
        for (String architecture : Inspection.matches("<type\\b[^>]* arch=['\"](\\w+)", xml)) {
            inspection.compare(InspectedMachine.ROOT, "/usr/bin/qemu-system-" + architecture);
        }
        for (String bridge : Inspection.matches("<source bridge=['\"]([^'\"]+)", xml)) {
            inspection.requireBridge(bridge);
        }
        for (String network : Inspection.matches("<source network=['\"]([\\w.-]+)", xml)) {
            if (inspection
                    .machine
                    .read("/run/libvirt/network/" + network + ".xml")
                    .isEmpty()) {
                inspection.problem("libvirt's network " + network + " is not active");
            }
        }
        if (!Inspection.matches("<domain\\b[^>]* type=['\"](kvm)", xml).isEmpty()) {
            inspection.require("the device", "/dev/kvm");
        }
        Matcher memory = MEMORY.matcher(xml);
        if (memory.find()) {
            int unit = "bkmgt"
                    .indexOf(Objects.requireNonNullElse(memory.group(1), "k").toLowerCase(Locale.ROOT));
            inspection.memoryKib += (long) (Double.parseDouble(memory.group(2)) * Math.pow(1024, unit - 1));
        }
    }
}
