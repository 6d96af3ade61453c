/** Reads and writes the configuration of the HA manager: resources, rules, groups and settings. */
@NullMarked
package org.quorate.ha.config;

import org.jspecify.annotations.NullMarked;
