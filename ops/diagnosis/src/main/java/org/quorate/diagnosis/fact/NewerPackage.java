package org.quorate.diagnosis.fact;

/**
 * An installed package of Proxmox VE that is newer than the version which the node's release of Quorate follows.
 *
 * @param watch what an operator should watch, as a clause that begins with "that"
 */
public record NewerPackage(String name, String version, String followed, String watch) {}
