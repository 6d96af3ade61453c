package org.quorate.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Operation;
import org.quorate.clusterfs.tree.Result;
import org.quorate.clusterfs.tree.Stamp;
import org.quorate.clusterfs.tree.StoreException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.clusterfs.tree.TreeStore;
import org.quorate.pmxcfs.store.DatabaseCopyWriter;
import org.quorate.system.PmxcfsNode;

/** Builds a {@code config.db} without a mount, through which 100,000 files would take minutes. Proxmox's pmxcfs reads it too. */
final class SampleTree {
    static final int FIRST_VMID = 100;

    private static final Stamp STAMP = new Stamp(1, 1_700_000_000, 0);

    private final Tree tree;

    SampleTree() throws IOException {
        try {
            tree = Tree.create(TreeStore.NONE, LogSink.NONE, STAMP);
        } catch (StoreException impossible) {
            throw new IOException(impossible);
        }
        put("corosync.conf", PmxcfsBenchmark.CONF.getBytes(US_ASCII));
    }

    /** Returns the path of a guest's configuration. The guests are spread over three nodes. */
    static String guestPath(int vmid) {
        return "nodes/node" + (1 + vmid % 3) + "/qemu-server/" + vmid + ".conf";
    }

    /** Returns the configuration of a typical virtual machine, which has about 500 bytes. */
    static byte[] guestConfig(int vmid) {
        return """
                agent: 1
                boot: order=scsi0;ide2;net0
                cores: 4
                cpu: x86-64-v2-AES
                ide2: local:iso/debian-13.1.0-amd64-netinst.iso,media=cdrom,size=783M
                memory: 8192
                meta: creation-qemu=10.0.2,ctime=1700000000
                name: guest-ID
                net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1
                numa: 0
                ostype: l26
                scsi0: local-lvm:vm-ID-disk-0,iothread=1,size=32G
                scsihw: virtio-scsi-single
                smbios1: uuid=5e1f0c3a-7b52-4c1d-9a57-0123456789ab
                sockets: 1
                tags: production;web
                vmgenid: 0d6f4b7e-2c91-48a3-b6e5-0123456789ab
                """.replace("ID", Integer.toString(vmid)).getBytes(US_ASCII);
    }

    /** Adds a file, and the directories above it. */
    void put(String path, byte[] content) {
        TreePath file = TreePath.of(path);
        TreePath directory = TreePath.ROOT;
        for (FileName name : file.parent().names()) {
            directory = directory.resolve(name);
            if (tree.find(directory) == null) {
                apply(new Operation.MakeDirectory(directory));
            }
        }
        apply(new Operation.Create(file));
        apply(new Operation.Write(file, 0, content, false));
    }

    private void apply(Operation operation) {
        Result result = tree.apply(operation, STAMP);
        if (!result.isOk()) {
            throw new IllegalStateException(operation + " is refused: " + result);
        }
    }

    /** Makes this the tree with which a node starts next, in place of anything that it has stored. */
    void installOn(PmxcfsNode node) throws IOException {
        node.discard();
        Files.createDirectories(node.database().resolveSibling(""));
        DatabaseCopyWriter.write(tree.entries(), tree.checksum(), node.database());
    }
}
