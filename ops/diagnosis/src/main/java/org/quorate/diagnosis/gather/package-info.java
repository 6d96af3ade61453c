/** Collects facts from this machine, its daemons and other nodes. Every probe has a timeout. */
@NullMarked
package org.quorate.diagnosis.gather;

import org.jspecify.annotations.NullMarked;
