/** The ring daemon and the cluster file system in one process. It is a module of its own so that neither of the two needs the other. */
module org.quorate.combined {
    requires org.quorate.daemon;
    requires org.quorate.pmxcfs;
    requires static org.jspecify;
}
