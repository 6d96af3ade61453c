/** Provides local sockets: Unix sockets with credentials, systemd notification and syslog. */
@NullMarked
package org.quorate.posix.local;

import org.jspecify.annotations.NullMarked;
