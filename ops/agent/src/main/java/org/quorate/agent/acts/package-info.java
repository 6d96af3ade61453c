/** What the dashboard can change: each act first tells what it would do. */
@NullMarked
package org.quorate.agent.acts;

import org.jspecify.annotations.NullMarked;
