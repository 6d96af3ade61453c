/** The commands that show, check and compare configurations. */
@NullMarked
package org.quorate.cli.config;

import org.jspecify.annotations.NullMarked;
