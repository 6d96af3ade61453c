/** The certificate stores of both ends, and how a cluster gets into them (spec 80 §5). */
@NullMarked
package org.quorate.qdevice.daemons.certificates;

import org.jspecify.annotations.NullMarked;
