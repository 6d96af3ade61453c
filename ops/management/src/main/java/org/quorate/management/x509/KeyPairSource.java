package org.quorate.management.x509;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;

/** Generates key pairs. An RSA key takes up to several seconds, so a simulation injects keys that were generated beforehand. */
@FunctionalInterface
public interface KeyPairSource {
    /** The kinds of keys that a node generates. */
    enum Type {
        RSA_2048("RSA", new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4)),
        RSA_4096("RSA", new RSAKeyGenParameterSpec(4096, RSAKeyGenParameterSpec.F4)),
        EC_P256("EC", new ECGenParameterSpec("secp256r1"));

        private final String algorithm;
        private final AlgorithmParameterSpec parameters;

        Type(String algorithm, AlgorithmParameterSpec parameters) {
            this.algorithm = algorithm;
            this.parameters = parameters;
        }
    }

    KeyPair generate(Type type);

    /** Returns a source that generates each key with the JDK, from the given random numbers. */
    static KeyPairSource of(SecureRandom random) {
        return type -> {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance(type.algorithm);
                generator.initialize(type.parameters, random);
                return generator.generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime cannot generate a key of the type " + type, e);
            }
        };
    }
}
