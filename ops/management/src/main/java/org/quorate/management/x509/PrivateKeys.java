package org.quorate.management.x509;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads unencrypted private keys: RSA, RSA-PSS, EC and EdDSA in PKCS#8 (PEM or DER), RSA in PKCS#1 (PEM), and EC in SEC 1 (PEM). A file
 * with any other content counts as damaged. RSA keys in PKCS#8, the only ones that a cluster generates, are read without Bouncy Castle.
 */
public final class PrivateKeys {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS");
    private static final Pattern BLOCK = Pattern.compile(
            "-----BEGIN (?<type>RSA |EC |)PRIVATE KEY-----(?<body>[A-Za-z0-9+/=\\s]*)-----END \\k<type>PRIVATE KEY-----");

    private PrivateKeys() {}

    /** Returns the first private key of a file, or nothing if the file is damaged. Text and other blocks around the key are ignored. */
    public static Optional<PrivateKey> read(byte[] file) {
        return pkcs8(file).flatMap(PrivateKeys::decode);
    }

    /** Returns the same key as {@link #read}, together with the public key that belongs to it. */
    public static Optional<KeyPair> readPair(byte[] file) {
        return read(file).flatMap(PrivateKeys::withPublicKey);
    }

    private static Optional<byte[]> pkcs8(byte[] file) {
        Matcher block = BLOCK.matcher(new String(file, ISO_8859_1));
        if (!block.find()) {
            return Optional.of(file);
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(block.group("body"));
            return Optional.of(
                    switch (block.group("type")) {
                        case "RSA " -> KeyEncodings.pkcs8OfPkcs1(der);
                        case "EC " -> KeyEncodings.pkcs8OfSec1(der);
                        default -> der;
                    });
        } catch (IOException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** The JDK has no decoder that finds the algorithm by itself, but each of its factories refuses the keys of the others. */
    private static Optional<PrivateKey> decode(byte[] pkcs8) {
        return ALGORITHMS.stream()
                .flatMap(algorithm -> decode(algorithm, pkcs8).stream())
                .findFirst();
    }

    private static Optional<PrivateKey> decode(String algorithm, byte[] pkcs8) {
        try {
            return Optional.of(factory(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8)));
        } catch (InvalidKeySpecException otherAlgorithmOrDamaged) {
            return Optional.empty();
        }
    }

    private static Optional<KeyPair> withPublicKey(PrivateKey key) {
        try {
            KeySpec spec = key instanceof RSAPrivateCrtKey rsa
                    ? new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent(), rsa.getParams())
                    : new X509EncodedKeySpec(KeyEncodings.publicKeyOfPkcs8(key.getEncoded()));
            return Optional.of(new KeyPair(factory(key.getAlgorithm()).generatePublic(spec), key));
        } catch (IOException | GeneralSecurityException damaged) {
            return Optional.empty();
        }
    }

    /** A missing algorithm is thrown unchecked, because a good key must not be replaced as damaged when the JDK is at fault. */
    private static KeyFactory factory(String algorithm) {
        try {
            return KeyFactory.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime cannot read " + algorithm + " keys", e);
        }
    }
}
