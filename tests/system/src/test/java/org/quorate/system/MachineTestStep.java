package org.quorate.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the states of the machines before and after a test of a {@link BootedMachinesTestBase}. A state has the name of the
 * method that builds it on bare machines.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface MachineTestStep {
    /** Stands for a state that no other step can begin with. */
    String SPENT = "";

    String from();

    String to() default SPENT;
}
