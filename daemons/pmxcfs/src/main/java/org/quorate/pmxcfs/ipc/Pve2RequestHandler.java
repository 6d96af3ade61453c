package org.quorate.pmxcfs.ipc;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.base.log.Level;
import org.quorate.base.wire.Endian;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.KvStoreUpdate;
import org.quorate.clusterfs.status.ClusterLog;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.FileName;
import org.quorate.clusterfs.tree.Guest;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreePath;
import org.quorate.ipc.pve2.Pve2Chunk;
import org.quorate.ipc.pve2.Pve2Client;
import org.quorate.pmxcfs.files.FileService;
import org.quorate.pmxcfs.files.FileService.View;
import org.quorate.pmxcfs.files.LogLine;

/** Handles the requests of {@code pve2} clients (spec 60 §7). */
final class Pve2RequestHandler {
    private static final int GET_FS_VERSION = 1;
    private static final int GET_CLUSTER_INFO = 2;
    private static final int GET_GUEST_LIST = 3;
    private static final int SET_STATUS = 4;
    private static final int GET_STATUS = 5;
    private static final int GET_CONFIG = 6;
    private static final int LOG_CLUSTER_MSG = 7;
    private static final int GET_CLUSTER_LOG = 8;
    private static final int UNUSED = 9;
    private static final int GET_RRD_DUMP = 10;
    private static final int GET_GUEST_CONFIG_PROPERTY = 11;
    private static final int VERIFY_TOKEN = 12;
    private static final int GET_GUEST_CONFIG_PROPERTIES = 13;

    private static final int ENOMEM = org.quorate.posix.Errno.ENOMEM;

    private static final int NAME_FIELD = 256;
    private static final int LOG_USER = 16;
    private static final int LARGEST_PRIORITY = 7;

    private final FileService service;
    private final LogSink log;
    private final GuestPropertyCache guestProperties = new GuestPropertyCache();

    Pve2RequestHandler(FileService service, LogSink log) {
        this.service = service;
        this.log = log;
    }

    /**
     * Answers one request.
     *
     * @param data the bytes after the header; must not be modified afterwards
     * @param pid the client's pid
     */
    Pve2Response answer(int id, byte[] data, Pve2AccessLevel access, int pid) {
        return switch (id) {
            case GET_FS_VERSION -> bytes(data, view -> view.texts().versions());
            case GET_CLUSTER_INFO -> bytes(data, view -> view.texts().members(view.quorate()));
            case GET_GUEST_LIST -> bytes(data, view -> view.texts().guests());
            // Clients expect the trailing NUL.
            case GET_RRD_DUMP -> text(data, view -> view.status().rrdText(view.elapsed()) + "\0");
            case SET_STATUS -> setStatus(data, access);
            case GET_STATUS -> status(data);
            case GET_CONFIG -> file(data, access);
            case LOG_CLUSTER_MSG -> log(data, access, pid);
            case GET_CLUSTER_LOG -> clusterLog(data);
            case GET_GUEST_CONFIG_PROPERTY ->
                properties(data, GuestPropertyRequestDecoder.SHORTEST_ONE, GuestPropertyRequestDecoder::one);
            case GET_GUEST_CONFIG_PROPERTIES ->
                properties(data, GuestPropertyRequestDecoder.SHORTEST_MANY, GuestPropertyRequestDecoder::many);
            case VERIFY_TOKEN -> verify(data);
            // Proxmox's pmxcfs refuses these too, so they are no sign of a newer client.
            case UNUSED, Pve2Chunk.NEXT -> Pve2Response.refused(Pve2Client.UNKNOWN_OPERATION);
            default -> unknown(id, pid);
        };
    }

    private Pve2Response unknown(int id, int pid) {
        if (service.askInline(view -> view.status().addUnknownOperation(id))) {
            log.log(
                    Domain.IPCS,
                    Level.WARNING,
                    "refused the unknown IPC operation %d of process %d; a newer Proxmox VE may need a newer Quorate"
                            .formatted(id, pid));
        }
        return Pve2Response.refused(Pve2Client.UNKNOWN_OPERATION);
    }

    private Pve2Response text(byte[] data, Function<View, String> text) {
        return bytes(data, text.andThen(SurrogateEscape::encode));
    }

    private Pve2Response bytes(byte[] data, Function<View, byte[]> text) {
        return data.length == 0 ? Pve2Response.of(service.askInline(text)) : Pve2Response.refused(Errno.EINVAL);
    }

    // ---- status of nodes

    private Pve2Response setStatus(byte[] data, Pve2AccessLevel access) {
        if (access != Pve2AccessLevel.FULL) {
            return Pve2Response.refused(Errno.EPERM);
        }
        if (data.length < NAME_FIELD) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        if (data.length - NAME_FIELD > KvStoreUpdate.LARGEST_VALUE) {
            return Pve2Response.refused(Errno.EFBIG);
        }
        boolean taken = service.setKey(name(data, 0), Arrays.copyOfRange(data, NAME_FIELD, data.length));
        return taken ? Pve2Response.DONE : Pve2Response.refused(ENOMEM);
    }

    /** Decodes a name field. Its last byte is ignored. */
    private static String name(byte[] data, int offset) {
        return SurrogateEscape.decode(NulTerminatedFields.untilNul(data, offset, offset + NAME_FIELD - 1));
    }

    private Pve2Response status(byte[] data) {
        if (data.length < 2 * NAME_FIELD) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        String key = name(data, 0);
        String node = name(data, NAME_FIELD);
        return service.askInline(view -> view.status().value(node, key))
                .map(Pve2Response::of)
                .orElse(Pve2Response.refused(Errno.ENOENT));
    }

    // ---- the log of the cluster

    private Pve2Response log(byte[] data, Pve2AccessLevel access, int pid) {
        if (access != Pve2AccessLevel.FULL) {
            return Pve2Response.refused(Errno.EPERM);
        }
        Optional<LogLine> line = ClusterLogRequestDecoder.decode(data);
        if (line.isEmpty()) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        if (line.get().priority() > LARGEST_PRIORITY) {
            log.log(Domain.STATUS, Level.CRIT, "clog_pack: assertion 'priority < 8' failed");
        } else {
            service.log(line.get(), pid);
        }
        return Pve2Response.DONE;
    }

    private Pve2Response clusterLog(byte[] data) {
        if (data.length <= LOG_USER) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        long wanted = Integer.toUnsignedLong(Endian.LITTLE.getInt(data, 0));
        int most = wanted == 0 ? ClusterLog.SHOWN : (int) Math.min(wanted, Integer.MAX_VALUE);
        byte[] user = NulTerminatedFields.untilNul(data, LOG_USER, data.length);
        String text = service.askInline(view -> view.status().clusterLogText(most, user));
        return Pve2Response.of(text);
    }

    // ---- files

    private Pve2Response file(byte[] data, Pve2AccessLevel access) {
        if (data.length == 0) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        TreePath path = plain(TreePath.of(NulTerminatedFields.untilNul(data, 0, data.length - 1)));
        if (access != Pve2AccessLevel.FULL && path.isPrivate()) {
            return Pve2Response.refused(Errno.EPERM);
        }
        return content(path).map(Pve2Response::of).orElse(Pve2Response.refused(Errno.ENOENT));
    }

    /**
     * Normalizes a path as the tree's lookup does, so that an extra slash cannot make {@code nodes/NODE/priv} readable.
     */
    private static TreePath plain(TreePath asked) {
        TreePath path = TreePath.ROOT;
        for (FileName name : asked.names()) {
            path = path.resolve(name);
        }
        return path;
    }

    private Optional<byte[]> content(TreePath path) {
        return service.askInline(view -> content(view.tree(), path));
    }

    private static Optional<byte[]> content(Tree tree, TreePath path) {
        return Optional.ofNullable(tree.find(path))
                .filter(entry -> !entry.isDirectory())
                .map(Entry::content);
    }

    private Pve2Response verify(byte[] data) {
        if (!ApiTokenFile.isToken(data)) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        boolean known = content(ApiTokenFile.PATH)
                .map(file -> ApiTokenFile.contains(file, data))
                .orElse(false);
        return known ? Pve2Response.DONE : Pve2Response.refused(Errno.ENOENT);
    }

    // ---- guests

    private Pve2Response properties(byte[] data, int shortest, Function<byte[], Optional<List<String>>> names) {
        Optional<Long> vmid = data.length < shortest ? Optional.empty() : GuestPropertyRequestDecoder.vmid(data);
        if (vmid.isEmpty()) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        return service.askInline(view -> vmid.get() == 0
                ? ofAll(view.tree(), names.apply(data))
                : ofOne(view.tree(), vmid.get(), names.apply(data)));
    }

    private Pve2Response ofAll(Tree tree, Optional<List<String>> names) {
        return names.map(asked -> Pve2Response.of(guestProperties.ofAll(tree, asked)))
                .orElse(Pve2Response.refused(Errno.EINVAL));
    }

    private static Pve2Response ofOne(Tree tree, long vmid, Optional<List<String>> names) {
        Guest guest = tree.guests().guest(vmid);
        if (guest == null) {
            return Pve2Response.refused(Errno.ENOENT);
        }
        if (names.isEmpty()) {
            return Pve2Response.refused(Errno.EINVAL);
        }
        byte[] configuration = tree.configurationOf(guest);
        if (configuration.length == 0) {
            return Pve2Response.refused(Errno.EIO);
        }
        String properties = new GuestPropertyFinder(names.get()).describe(vmid, configuration);
        return Pve2Response.of(GuestPropertyFinder.answer(List.of(properties)));
    }
}
