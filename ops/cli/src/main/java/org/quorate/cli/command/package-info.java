/** What all commands share: exit statuses, failures, help, and common options. */
@NullMarked
package org.quorate.cli.command;

import org.jspecify.annotations.NullMarked;
