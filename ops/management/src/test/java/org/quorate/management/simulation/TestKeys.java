package org.quorate.management.simulation;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.List;
import org.quorate.management.x509.KeyPairSource;

/** Hands out small RSA keys that all runs share, because generating real ones would take far longer than the runs. */
final class TestKeys implements KeyPairSource {
    private static final List<KeyPair> POOL = new ArrayList<>();

    private int used;

    TestKeys copy() {
        TestKeys copy = new TestKeys();
        copy.used = used;
        return copy;
    }

    @Override
    public KeyPair generate(Type type) {
        return pooled(used++);
    }

    private static synchronized KeyPair pooled(int index) {
        try {
            while (POOL.size() <= index) {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(512);
                POOL.add(generator.generateKeyPair());
            }
            return POOL.get(index);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }
}
