package org.quorate.architecture.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Lists the requests of the control sockets of the daemon and of pmxcfs. Both dispatch by a switch over strings, which cannot be enumerated
 * at run time, so the names are read from the bytecode.
 */
final class ControlRequestNames {
    private static final String DAEMON = "/org/quorate/daemon/control/";
    private static final String PMXCFS = "/org/quorate/pmxcfs/control/";

    private ControlRequestNames() {}

    static Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        compared(DAEMON + "ControlRequestHandler", "execute").forEach(name -> names.add("control daemon op " + name));
        compared(DAEMON + "ControlSession", "handle").forEach(name -> names.add("control daemon op " + name));
        for (String reader : List.of("ControlRequestHandler", "ControlSession", "CpgSession")) {
            literals(DAEMON + reader, (_, call) -> call.owner().asInternalName().endsWith("/StatusJson"))
                    .forEach(name -> names.add("control daemon member " + name));
        }
        compared(PMXCFS + "FsControlRequestHandler", "answer").forEach(name -> names.add("control pmxcfs " + name));
        compared(PMXCFS + "ControlServer", "answers").forEach(name -> names.add("control pmxcfs " + name));
        return names;
    }

    /** Returns the strings that a method passes to {@code equals}, which is how a switch over strings is compiled. */
    private static List<String> compared(String type, String method) throws IOException {
        return literals(
                type,
                (in, call) ->
                        in.methodName().equalsString(method) && call.name().equalsString("equals"));
    }

    /** Returns the string literals that are the last argument of a selected call in a class. */
    private static List<String> literals(String type, BiPredicate<MethodModel, InvokeInstruction> selected)
            throws IOException {
        List<String> found = new ArrayList<>();
        for (MethodModel method : methods(type)) {
            List<Instruction> code = method.code().stream()
                    .flatMap(body -> body.elementStream())
                    .filter(Instruction.class::isInstance)
                    .map(Instruction.class::cast)
                    .toList();
            for (int i = 1; i < code.size(); i++) {
                if (code.get(i - 1) instanceof ConstantInstruction constant
                        && constant.constantValue() instanceof String literal
                        && code.get(i) instanceof InvokeInstruction call
                        && selected.test(method, call)) {
                    found.add(literal);
                }
            }
        }
        return found;
    }

    private static List<MethodModel> methods(String type) throws IOException {
        try (InputStream file = ControlRequestNames.class.getResourceAsStream(type + ".class")) {
            Objects.requireNonNull(file, type + " has moved; adapt the compatibility check");
            return ClassFile.of().parse(file.readAllBytes()).methods();
        }
    }
}
