package org.quorate.management.x509;

import java.io.IOException;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed448PrivateKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/**
 * The conversions between DER encodings of keys that the JDK lacks. Bouncy Castle reports malformed input by various unchecked
 * exceptions, which every method here turns into an {@link IOException}.
 */
final class KeyEncodings {
    static {
        BouncyCastle.allowAccess();
    }

    private KeyEncodings() {}

    static byte[] pkcs8OfPkcs1(byte[] der) throws IOException {
        try {
            return pkcs8(
                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                    RSAPrivateKey.getInstance(der));
        } catch (RuntimeException e) {
            throw new IOException("malformed PKCS#1 key", e);
        }
    }

    static byte[] pkcs8OfSec1(byte[] der) throws IOException {
        try {
            ECPrivateKey key = ECPrivateKey.getInstance(der);
            return pkcs8(new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()), key);
        } catch (RuntimeException e) {
            throw new IOException("malformed SEC 1 key", e);
        }
    }

    /** Returns the SubjectPublicKeyInfo that belongs to an EC or EdDSA key. */
    static byte[] publicKeyOfPkcs8(byte[] der) throws IOException {
        try {
            AsymmetricKeyParameter publicKey = switch (PrivateKeyFactory.createKey(der)) {
                case ECPrivateKeyParameters ec ->
                    new ECPublicKeyParameters(
                            new FixedPointCombMultiplier()
                                    .multiply(ec.getParameters().getG(), ec.getD()),
                            ec.getParameters());
                case Ed25519PrivateKeyParameters edwards -> edwards.generatePublicKey();
                case Ed448PrivateKeyParameters edwards -> edwards.generatePublicKey();
                default -> throw new IOException("the private key does not contain its public key");
            };
            return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(publicKey)
                    .getEncoded();
        } catch (RuntimeException e) {
            throw new IOException("malformed PKCS#8 key", e);
        }
    }

    private static byte[] pkcs8(AlgorithmIdentifier algorithm, ASN1Encodable key) throws IOException {
        return new PrivateKeyInfo(algorithm, key).getEncoded();
    }
}
