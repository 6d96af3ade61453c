package org.quorate.management.x509;

/**
 * The launcher puts Bouncy Castle on the class path, and not on the module path. Its jars are then opened only when a certificate is
 * issued, and pvecm can use the AOT cache of the other commands, which fits only their modules.
 */
final class BouncyCastle {
    private BouncyCastle() {}

    /** Lets this module use the class path. A class must call this before it uses the library. */
    static void allowAccess() {
        BouncyCastle.class
                .getModule()
                .addReads(ClassLoader.getSystemClassLoader().getUnnamedModule());
    }
}
