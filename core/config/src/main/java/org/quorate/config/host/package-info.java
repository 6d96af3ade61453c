/** The interface to the machine on which a configuration is read. It is injected, because this module does no I/O. */
@NullMarked
package org.quorate.config.host;

import org.jspecify.annotations.NullMarked;
