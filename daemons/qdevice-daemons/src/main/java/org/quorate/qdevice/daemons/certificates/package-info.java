/** Manages the certificate stores of the QDevice and of qnetd, and the enrollment of a cluster (spec 80 §5). */
@NullMarked
package org.quorate.qdevice.daemons.certificates;

import org.jspecify.annotations.NullMarked;
