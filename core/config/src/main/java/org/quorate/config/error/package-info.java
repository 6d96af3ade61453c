/** Errors of a configuration as data. Logic depends on their codes and subjects, so their wording is free to change. */
@NullMarked
package org.quorate.config.error;

import org.jspecify.annotations.NullMarked;
