/** Configuration errors as data. Code depends only on their codes and subjects, so their wording is free to change. */
@NullMarked
package org.quorate.config.error;

import org.jspecify.annotations.NullMarked;
