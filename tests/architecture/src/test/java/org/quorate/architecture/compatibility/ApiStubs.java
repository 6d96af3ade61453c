package org.quorate.architecture.compatibility;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Extracts the published Java API from compiled classes: the accessible types of the documented packages, and every type of Quorate that
 * their signatures name, directly or indirectly. The stubs have neither code nor private members. This class uses only the JDK, because
 * the script {@code make-api-baseline} runs it from its source file.
 */
final class ApiStubs {
    /** The packages that docs/java/java-api.md documents. */
    static final Set<String> DOCUMENTED = Set.of(
            "org.quorate.client",
            "org.quorate.client.micrometer",
            "org.quorate.client.replicated",
            "org.quorate.embedded",
            "org.quorate.testkit",
            "org.quorate.pmxcfs.control");

    private static final String OWN_CLASSES = "org/quorate/";
    private static final Pattern OWN_TYPE = Pattern.compile(OWN_CLASSES + "[\\w/$]+");

    /** A fixed time makes the jar reproducible. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    /** The class files by internal name, such as {@code org/quorate/client/Cluster}. */
    private final Map<String, ClassModel> classes = new HashMap<>();

    /** Reads Quorate's classes from jars and class directories. */
    ApiStubs(List<Path> classPath) throws IOException {
        for (Path entry : classPath) {
            if (Files.isDirectory(entry)) {
                read(entry);
            } else if (Files.exists(entry)
                    && String.valueOf(entry.getFileName()).contains("quorate")) {
                try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                    read(jar.getPath("/"));
                }
            }
        }
    }

    /** Takes the jar to write, and then the jars of a release. */
    public static void main(String[] arguments) throws IOException {
        ApiStubs release =
                new ApiStubs(Stream.of(arguments).skip(1).map(Path::of).toList());
        write(release.reachableFrom(release.documentedTypes()), Path.of(arguments[0]));
    }

    /** Returns the entries of this JVM's class path. */
    static List<Path> classPath() {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .map(Path::of)
                .toList();
    }

    private void read(Path root) throws IOException {
        Path own = root.resolve(OWN_CLASSES);
        if (!Files.isDirectory(own)) {
            return;
        }
        try (Stream<Path> files = Files.walk(own)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                classes.putIfAbsent(type.thisClass().asInternalName(), type);
            }
        }
    }

    /** Returns the package of an internal class name, with dots. */
    static String packageOf(String internalName) {
        return internalName.substring(0, internalName.lastIndexOf('/')).replace('/', '.');
    }

    /** Returns the internal names of all classes that were read. */
    Set<String> names() {
        return Set.copyOf(classes.keySet());
    }

    /** Returns the internal names of the accessible types in the documented packages. */
    List<String> documentedTypes() {
        return classes.keySet().stream()
                .filter(name -> DOCUMENTED.contains(packageOf(name)) && isAccessible(name))
                .toList();
    }

    /** Returns those of the given types that exist, and all types that their signatures lead to. */
    SortedMap<String, ClassModel> reachableFrom(Collection<String> roots) {
        SortedMap<String, ClassModel> found = new TreeMap<>();
        Deque<String> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            String name = open.remove();
            ClassModel type = classes.get(name);
            if (type != null && found.put(name, type) == null) {
                open.addAll(namedBy(type));
            }
        }
        return found;
    }

    private List<String> namedBy(ClassModel type) {
        List<String> texts = new ArrayList<>(signatureAndExceptions(type));
        type.superclass().ifPresent(parent -> texts.add(parent.asInternalName()));
        type.interfaces().forEach(parent -> texts.add(parent.asInternalName()));
        for (FieldModel field : type.fields()) {
            if (isVisible(field.flags().flagsMask())) {
                texts.add(field.fieldType().stringValue());
                texts.addAll(signatureAndExceptions(field));
            }
        }
        for (MethodModel method : type.methods()) {
            if (isVisible(method.flags().flagsMask())) {
                texts.add(method.methodType().stringValue());
                texts.addAll(signatureAndExceptions(method));
            }
        }
        // An application names the cases of a sealed type when it switches over it, and the enclosing class when it
        // names a nested one.
        type.findAttribute(Attributes.permittedSubclasses()).stream()
                .flatMap(permitted -> permitted.permittedSubclasses().stream())
                .map(ClassEntry::asInternalName)
                .filter(this::isAccessible)
                .forEach(texts::add);
        nesting(type).flatMap(info -> info.outerClass().stream()).forEach(outer -> texts.add(outer.asInternalName()));
        return OWN_TYPE.matcher(String.join(" ", texts))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static List<String> signatureAndExceptions(AttributedElement element) {
        return Stream.concat(
                        element.findAttribute(Attributes.signature()).stream()
                                .map(generic -> generic.signature().stringValue()),
                        element.findAttribute(Attributes.exceptions()).stream()
                                .flatMap(thrown -> thrown.exceptions().stream())
                                .map(ClassEntry::asInternalName))
                .toList();
    }

    /** Returns the entry that describes a nested class, or nothing for a top-level class. */
    private static Stream<InnerClassInfo> nesting(ClassModel type) {
        return type.findAttribute(Attributes.innerClasses()).stream()
                .flatMap(table -> table.classes().stream())
                .filter(info -> info.innerClass().equals(type.thisClass()));
    }

    private boolean isAccessible(String name) {
        ClassModel type = Objects.requireNonNull(classes.get(name), name);
        return isVisible(type.flags().flagsMask())
                && nesting(type)
                        .allMatch(info -> info.outerClass()
                                .filter(outer -> isAccessible(outer.asInternalName()))
                                .isPresent());
    }

    private static boolean isVisible(int flags) {
        return (flags & (ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED)) != 0;
    }

    /** Writes a stub of each type into a new jar. */
    static void write(SortedMap<String, ClassModel> types, Path jar) throws IOException {
        ClassFile writer = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
        ClassTransform stub = ClassTransform.dropping(element -> switch (element) {
                    case FieldModel field -> !isVisible(field.flags().flagsMask());
                    case MethodModel method -> !isVisible(method.flags().flagsMask());
                    default -> false;
                })
                .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, ClassModel> type : types.entrySet()) {
                ZipEntry entry = new ZipEntry(type.getKey() + ".class");
                entry.setTimeLocal(ENTRY_TIME);
                out.putNextEntry(entry);
                out.write(writer.transformClass(type.getValue(), stub));
            }
        }
    }
}
