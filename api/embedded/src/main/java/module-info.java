/** Runs a cluster node inside an application. */
module org.quorate.embedded {
    requires org.quorate.host;
    requires transitive org.quorate.client;
    requires org.quorate.runtime;
    requires org.slf4j;
    requires static java.management;
    requires static transitive org.jspecify;

    exports org.quorate.embedded;
}
