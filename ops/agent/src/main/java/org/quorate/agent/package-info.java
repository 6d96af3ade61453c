/** The HTTPS service on port 8006. */
@NullMarked
package org.quorate.agent;

import org.jspecify.annotations.NullMarked;
