/** Implements kronosnet: encrypted, redundant links between hosts over datagrams (spec 10). */
@SuppressWarnings("module") // The modules that read recorded packets are compiled after this one.
module org.quorate.knet {
    requires transitive org.quorate.base;
    requires transitive org.quorate.config;
    requires static transitive org.jspecify;
    requires static aircompressor;
    requires static org.apache.commons.compress;
    requires static org.tukaani.xz;

    exports org.quorate.knet;
    exports org.quorate.knet.compress;
    exports org.quorate.knet.crypto;
    exports org.quorate.knet.packet to
            org.quorate.engine,
            org.quorate.management;
}
