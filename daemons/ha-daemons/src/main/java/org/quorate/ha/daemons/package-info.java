/** The process that runs the cluster resource manager (CRM) and the local resource manager (LRM). */
@NullMarked
package org.quorate.ha.daemons;

import org.jspecify.annotations.NullMarked;
