/** Collects facts from this machine and its daemons. Every probe has a timeout. */
@NullMarked
package org.quorate.diagnosis.probe;

import org.jspecify.annotations.NullMarked;
