/** The cluster file system: the tree of configuration files that is replicated to every node (spec 60). */
module org.quorate.clusterfs {
    requires transitive org.quorate.base;
    requires static transitive org.jspecify;

    exports org.quorate.clusterfs.commit;
    exports org.quorate.clusterfs.journal;
    exports org.quorate.clusterfs.log;
    exports org.quorate.clusterfs.message;
    exports org.quorate.clusterfs.node;
    exports org.quorate.clusterfs.replication;
    exports org.quorate.clusterfs.rrd;
    exports org.quorate.clusterfs.status;
    exports org.quorate.clusterfs.tree;
}
