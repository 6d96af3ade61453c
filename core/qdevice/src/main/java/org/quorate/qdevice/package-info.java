/** What the quorum device and its server share. */
@NullMarked
package org.quorate.qdevice;

import org.jspecify.annotations.NullMarked;
