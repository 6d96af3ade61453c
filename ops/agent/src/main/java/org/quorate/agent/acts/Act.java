package org.quorate.agent.acts;

import java.io.IOException;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Signature;

/** One thing that the dashboard can change. */
interface Act {
    Signature parameters();

    /** Changes nothing, and refuses what cannot be done. */
    Plan plan(Given given) throws IOException;

    /** With the machine's lock, after the plan was confirmed. */
    void run(Given given, Operator operator) throws IOException;
}
