/** Certificates, ssh keys, tickets and join tokens. */
@NullMarked
package org.quorate.management.keys;

import org.jspecify.annotations.NullMarked;
