/**
 * The daemon of the cluster file system: the mount, the thread that owns the tree, and the connection to the cluster's
 * groups.
 */
@SuppressWarnings("module") // The command line module, to which packages are exported, is compiled later.
module org.quorate.pmxcfs {
    requires transitive org.quorate.host;
    requires transitive org.quorate.base;
    requires transitive org.quorate.clusterfs;
    requires org.quorate.posix;
    requires org.quorate.config;
    requires org.quorate.client;
    requires org.quorate.ipc;
    requires org.xerial.sqlitejdbc;
    requires static transitive org.jspecify;

    exports org.quorate.pmxcfs;
    exports org.quorate.pmxcfs.cluster;
    exports org.quorate.pmxcfs.control;
    exports org.quorate.pmxcfs.files;
    exports org.quorate.pmxcfs.fuse;
    exports org.quorate.pmxcfs.ipc;
    exports org.quorate.pmxcfs.owner;
    exports org.quorate.pmxcfs.store;
    exports org.quorate.pmxcfs.backup to
            org.quorate.cli;
    exports org.quorate.pmxcfs.conflict to
            org.quorate.cli;
}
