/** The actions that the dashboard offers. Each one first shows what it would do. */
@NullMarked
package org.quorate.agent.acts;

import org.jspecify.annotations.NullMarked;
