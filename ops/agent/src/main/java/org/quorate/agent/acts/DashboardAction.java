package org.quorate.agent.acts;

import java.io.IOException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;

/** An action that the dashboard offers. */
interface DashboardAction {
    ParameterSchema parameters();

    /** Describes what the action would do without changing anything, and throws if the action is not possible. */
    ActionPlan plan(ValidatedParameters parameters) throws IOException;

    /** Returns whether the action must not run during another change of this machine. */
    default boolean needsMachineLock() {
        return true;
    }

    /** Performs the action, after the plan was confirmed. */
    void run(ActionPlan plan, ValidatedParameters parameters, OperatorConsole operator) throws IOException;
}
