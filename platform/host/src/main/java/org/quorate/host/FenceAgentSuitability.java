package org.quorate.host;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes fence agents whose "off" does not mean that the node has stopped. Each reason can follow "because". */
public final class FenceAgentSuitability {
    private static final String FABRIC =
            "it only cuts the node off from storage or a network and needs unfencing, while the"
                    + " node's services and addresses keep running";

    /** Management controllers, blade chassis, power strips, and two clouds that report a suspension as such. */
    private static final Pattern RIGHT_ABOUT_OFF = Pattern.compile(
            "fence_(ipmilan(plus)?|redfish|idrac|drac5?|imm|rsa|rsb|alom"
                    + "|ilo([2-5]|[3-5]?_ssh|_mp|_moonshot)?|bladecenter|ibmblade|hpblade|intelmodular|cisco_ucs|hds_cb"
                    + "|apc(_snmp)?|eaton_(snmp|ssh)|tripplite_snmp|cyberpower_ssh|emerson|eps|ipdu|netio|raritan(_px3)?|wti|gce|openstack)");

    private FenceAgentSuitability() {}

    /** Knows the agents whose metadata does not show their fault, and the two common ones even where they cannot run. */
    static Optional<String> objectionToName(String agent) {
        return switch (agent) {
            case "fence_scsi", "fence_mpath", "fence_aws_vpc_net" -> Optional.of(FABRIC);
            case "fence_sbd" ->
                Optional.of("its status only shows a message on a disk, whether or not sbd runs on the node");
            case "fence_crosslink" -> Optional.of("it reports a node as off whenever a ping fails");
            case "fence_ack_manual", "fence_evacuate", "fence_compute" ->
                Optional.of("it does not control the power of a node");
            default -> Optional.empty();
        };
    }

    /**
     * Returns whether the agent is known to say "off" only for a machine that has lost its memory. Many agents of hypervisors and clouds
     * say the same of one that is suspended, hibernated or paused, and that can continue with its services.
     */
    public static boolean isRightAboutOff(String agent) {
        return RIGHT_ABOUT_OFF.matcher(agent).matches();
    }

    /** Examines the output of the action {@code metadata}. A site's own script may have none, and is judged by its test alone. */
    static Optional<String> objectionToMetadata(String metadata) {
        List<AgentAction> actions = AgentAction.listedIn(metadata);
        if (actions.stream().anyMatch(FenceAgentSuitability::isUnfencing)) {
            return Optional.of(FABRIC);
        }
        for (String needed : List.of("off", "status")) {
            if (!actions.isEmpty()
                    && actions.stream().noneMatch(action -> action.name().equals(needed))) {
                return Optional.of("it lacks the action '" + needed + "'");
            }
        }
        return Optional.empty();
    }

    private static boolean isUnfencing(AgentAction action) {
        return action.name().equals("on")
                && Stream.of("automatic", "required", "on_target")
                        .anyMatch(flag -> action.attribute(flag).matches("1|true"));
    }
}
