/** The adapters to the Linux machine that this process runs on. The operations never use this package. */
@NullMarked
package org.quorate.management.linux;

import org.jspecify.annotations.NullMarked;
