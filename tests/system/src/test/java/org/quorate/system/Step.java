package org.quorate.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/**
 * A test of a {@link MachineStory}, with the states of the machines before and after it. A state is named by the story's method that builds it
 * on bare machines.
 */
@Test
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface Step {
    /** Stands for a state that no other step can begin with. */
    String SPENT = "";

    String from();

    String to() default SPENT;
}
