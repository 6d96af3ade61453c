package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.WriteAdmission;

/**
 * Stands in for Proxmox's pmxcfs: this build's, with patched classes. It has no commit log, sends every rename, compares checksums only
 * once an hour, and does not rejoin at once. Like a future release, it also applies the writes to two paths differently.
 */
public final class PmxcfsStandIn {
    /** The stand-in stores other bytes in this file than it is told. */
    static final String GARBLED = "garbled";

    /** The stand-in sends a write to this file as one to {@link #IMPLICIT}. */
    static final String REDIRECTED = "redirected";

    /** A write creates this file in the stand-in's tree, and fails elsewhere. */
    static final String IMPLICIT = "implicit";

    /** While this file exists in its directory, the stand-in does not join the group. */
    static final String STAYS_OUT = "stays-out";

    /** While this file exists in its directory, the stand-in renames as pmxcfs 9.1.6 does. */
    static final String IS_OLD = "is-old";

    private static final String DIRECTORY = "standIn.directory";

    private PmxcfsStandIn() {}

    static QuorateBuild buildIn(Path directory) throws IOException {
        for (String name : List.of(
                "node/ReplicatedTreeWriter",
                "replication/TreeReplication",
                "replication/GroupReplicator",
                "replication/ReplicationStateMachine")) {
            String resource = "org/quorate/clusterfs/" + name + ".class";
            try (InputStream original = requireNonNull(Tree.class.getResourceAsStream("/" + resource))) {
                Path patched = directory.resolve(resource);
                Files.createDirectories(patched.getParent());
                Files.write(
                        patched,
                        ClassFile.of()
                                .transformClass(
                                        ClassFile.of().parse(original.readAllBytes()),
                                        ClassTransform.transformingMethodBodies(PmxcfsStandIn::patch)));
            }
        }
        List<String> command = new ArrayList<>(JavaCommand.of(
                List.of(
                        "@" + JavaCommand.SOURCES.resolve("packaging/jvm/pmxcfs.args"),
                        "-D" + DIRECTORY + "=" + directory),
                "org.quorate.pmxcfs.Pmxcfs"));
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, directory + File.pathSeparator + command.get(classPath));
        Path launcher = Files.writeString(
                directory.resolve("launcher"),
                command.stream().collect(Collectors.joining("' '", "#!/bin/sh\nshift\nexec '", "' \"$@\"\n")));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return QuorateBuild.launchedBy(launcher);
    }

    private static void patch(CodeBuilder code, CodeElement element) {
        if (element instanceof FieldInstruction field
                && field.opcode() == Opcode.GETFIELD
                && field.name().equalsString("commits")) {
            code.pop().aconst_null();
        } else if (element instanceof InvokeInstruction call) {
            switch (call.owner().asSymbol().displayName() + "." + call.name()) {
                case "ChecksumVerifier.takeImmediateRejoin" -> code.pop().iconst_0();
                case "ChecksumVerifier.exchangeEnded" -> code.pop();
                case "Tree.apply", "Tree.tryStoreAgain", "WriteAdmission.decide" ->
                    code.invokestatic(
                            ClassDesc.of(PmxcfsStandIn.class.getName()),
                            call.name().stringValue(),
                            call.typeSymbol()
                                    .insertParameterTypes(0, call.owner().asSymbol()));
                default -> code.with(call);
            }
        } else {
            code.with(element);
        }
    }

    public static WriteAdmission.Decision decide(
            WriteAdmission admission, Operation operation, boolean quorate, long seconds) {
        if (operation instanceof Operation.Write write && write.data().length > 0 && is(write, REDIRECTED)) {
            return new WriteAdmission.Send(
                    List.of(), new Operation.Write(TreePath.of(IMPLICIT), 0, write.data(), true));
        }
        return operation instanceof Operation.Rename
                ? new WriteAdmission.Send(List.of(), operation)
                : admission.decide(operation, quorate, seconds);
    }

    public static Result apply(Tree tree, Operation operation, Stamp stamp) {
        if (operation instanceof Operation.Write write && is(write, GARBLED)) {
            return tree.apply(
                    new Operation.Write(
                            write.path(), 0, "?".repeat(write.data().length).getBytes(UTF_8), true),
                    stamp);
        }
        if (operation instanceof Operation.Write && is(operation, IMPLICIT)) {
            tree.apply(new Operation.Create(operation.path()), stamp);
        }
        Result result = tree.apply(operation, stamp);
        if (operation instanceof Operation.Rename rename && has(IS_OLD) && tree.removesTargetInOldReleases(rename)) {
            removeWithoutVersion(tree, requireNonNull(tree.find(rename.to())), stamp);
        }
        return result;
    }

    private static void removeWithoutVersion(Tree tree, Entry target, Stamp stamp) {
        List<Entry> rest = tree.entries();
        rest.remove(target);
        ByteBuffer index = ByteBuffer.allocate(32 + 40 * rest.size()).order(ByteOrder.LITTLE_ENDIAN);
        index.putLong(tree.root().version()).putLong(rest.getLast().inode());
        index.putInt(tree.root().writer())
                .putInt(tree.root().mtime())
                .putInt(rest.size())
                .putInt(index.capacity());
        for (Entry entry : rest) {
            entry.indexDigest()
                    .copyTo(index.array(), index.putLong(entry.inode()).position());
            index.position(index.position() + 32);
        }
        if (!tree.commitUpdates(tree.index(), TreeIndex.decode(index.array()), List.of(), stamp.localSeconds())) {
            throw new IllegalStateException("cannot remove " + target);
        }
    }

    public static boolean tryStoreAgain(Tree tree) {
        return !has(STAYS_OUT) && tree.tryStoreAgain();
    }

    private static boolean is(Operation operation, String path) {
        return operation.path().equals(TreePath.of(path));
    }

    private static boolean has(String file) {
        return Files.exists(Path.of(System.getProperty(DIRECTORY), file));
    }
}
