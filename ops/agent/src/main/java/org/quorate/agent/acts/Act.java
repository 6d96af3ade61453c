package org.quorate.agent.acts;

import java.io.IOException;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Signature;

/** An action that the dashboard offers. */
interface Act {
    Signature parameters();

    /** Describes what the action would do without changing anything, and throws if the action is not possible. */
    Plan plan(Given given) throws IOException;

    /** Performs the action. It is called with the machine's lock held, after the plan was confirmed. */
    void run(Given given, Operator operator) throws IOException;
}
