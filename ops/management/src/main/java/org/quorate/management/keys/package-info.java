/** Certificates, ssh keys, tickets and invitations. */
@NullMarked
package org.quorate.management.keys;

import org.jspecify.annotations.NullMarked;
