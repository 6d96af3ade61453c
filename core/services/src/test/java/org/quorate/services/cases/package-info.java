/** Replays recorded behaviour of corosync against the services. */
@NullMarked
package org.quorate.services.cases;

import org.jspecify.annotations.NullMarked;
