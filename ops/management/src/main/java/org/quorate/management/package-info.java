/** A cluster's life on real machines. Here: parameters, refusals, and whom things are told. */
@NullMarked
package org.quorate.management;

import org.jspecify.annotations.NullMarked;
