/** Implements the cluster resource manager, which decides where each service runs. */
@NullMarked
package org.quorate.ha.crm;

import org.jspecify.annotations.NullMarked;
