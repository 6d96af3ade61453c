package org.quorate.management.x509;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.RuntimeOperatorException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.quorate.base.IpAddress;

/**
 * Issues the three kinds of certificates that a node needs. Those of the CA and of a node have the fields and extensions of Proxmox's,
 * in the same order (spec 70 §1.9). Each method throws a {@link GeneralSecurityException} if the signing key is not of RSA, EC or EdDSA.
 */
public final class CertificateIssuer {
    static {
        BouncyCastle.allowAccess();
    }

    /** The organization in the name of every CA that Proxmox or Quorate has generated. */
    public static final String CA_ORGANIZATION = "PVE Cluster Manager CA";

    private static final String PRODUCT = "Proxmox Virtual Environment";
    private static final Duration TEN_YEARS = Duration.ofDays(3650);
    /** Certificates of a cluster are valid from yesterday, because the clock of another node may be behind. */
    private static final Duration BACKDATING = Duration.ofDays(1);
    /** The organizational unit in the subject of a node's certificate. */
    public static final String NODE_UNIT = "PVE Cluster Node";

    /** The maximum length of a common name in RFC 5280. */
    private static final int MAX_COMMON_NAME = 64;

    private static final List<ASN1ObjectIdentifier> CA_EXTENSIONS = List.of(
            Extension.subjectKeyIdentifier,
            Extension.authorityKeyIdentifier,
            Extension.basicConstraints,
            Extension.keyUsage);

    /** The loopback addresses of a node certificate, as the JDK formats them. */
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "0:0:0:0:0:0:0:1");

    /**
     * What the certificate of a node identifies.
     *
     * @param fullName the name with its domain, or the name again if the machine has no domain
     * @param addresses the address of the name, and then the others that the API listens on
     */
    public record NodeNames(String name, String fullName, List<IpAddress> addresses) {
        /** Returns the names in a node's certificate, or nothing if it has no address other than the loopback addresses. */
        public static Optional<NodeNames> of(String node, X509Certificate certificate) throws GeneralSecurityException {
            String fullName = node;
            List<IpAddress> addresses = new ArrayList<>();
            for (List<?> entry :
                    Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of())) {
                String value = String.valueOf(entry.get(1));
                if (entry.getFirst().equals(GeneralName.dNSName) && value.startsWith(node + '.')) {
                    fullName = value;
                } else if (entry.getFirst().equals(GeneralName.iPAddress) && !LOOPBACK.contains(value)) {
                    addresses.add(IpAddress.of(value));
                }
            }
            return addresses.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new NodeNames(node, fullName, List.copyOf(addresses)));
        }
    }

    private final InstantSource clock;
    private final RandomGenerator random;

    /**
     * Creates an issuer.
     *
     * @param random the source of serial numbers and of the UUID of a CA; the secret nonce of an ECDSA signature always
     *     comes from the JDK
     */
    public CertificateIssuer(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Returns the self-signed certificate of a new cluster CA, valid for 3650 days from yesterday. */
    public X509Certificate ca(KeyPair key) throws GeneralSecurityException {
        X500Name name = name(
                part(BCStyle.CN, PRODUCT), part(BCStyle.OU, randomUuid().toString()), part(BCStyle.O, CA_ORGANIZATION));
        return signCa(
                builder(name, randomSerial(), clock.instant().minus(BACKDATING), TEN_YEARS, name, key.getPublic()),
                key.getPrivate(),
                identifier(key.getPublic()),
                new BasicConstraints(true));
    }

    /**
     * Returns a self-signed CA again, with the end and the extensions of a new one. Its other extensions stay, because they may restrict
     * it. Its validity only grows, so that a node whose clock is wrong by years cannot make it invalid for the others.
     */
    public X509Certificate renewedCa(X509Certificate ca, PrivateKey key) throws GeneralSecurityException {
        X509CertificateHolder old = new JcaX509CertificateHolder(ca);
        Instant from = ca.getNotBefore().toInstant();
        Instant until = Collections.max(List.of(
                ca.getNotAfter().toInstant(), clock.instant().minus(BACKDATING).plus(TEN_YEARS)));
        Duration validity = Duration.between(from, until);
        X509v3CertificateBuilder builder =
                builder(old.getSubject(), randomSerial(), from, validity, old.getSubject(), ca.getPublicKey());
        for (Object type : old.getExtensionOIDs()) {
            if (type instanceof ASN1ObjectIdentifier other && !CA_EXTENSIONS.contains(other)) {
                builder.copyAndAddExtension(other, old.getExtension(other).isCritical(), old);
            }
        }
        BasicConstraints constraints = BasicConstraints.fromExtensions(old.getExtensions());
        return signCa(
                builder, key, identifier(ca), Objects.requireNonNullElse(constraints, new BasicConstraints(true)));
    }

    private static X509Certificate signCa(
            X509v3CertificateBuilder builder, PrivateKey key, byte[] identifier, BasicConstraints constraints)
            throws GeneralSecurityException {
        return sign(
                builder,
                key,
                extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier)),
                extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifier)),
                extension(Extension.basicConstraints, true, constraints),
                extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)));
    }

    /** Returns the server certificate of a node, signed by the CA and valid for {@code validity} from yesterday. */
    public X509Certificate node(
            NodeNames node, PublicKey key, BigInteger serial, Duration validity, X509Certificate ca, PrivateKey caKey)
            throws GeneralSecurityException {
        X500Name subject = name(
                part(BCStyle.OU, NODE_UNIT),
                part(BCStyle.O, PRODUCT),
                part(BCStyle.CN, node.fullName.length() > MAX_COMMON_NAME ? node.name : node.fullName));
        List<GeneralName> names =
                new ArrayList<>(List.of(ip(IpAddress.of("127.0.0.1")), ip(IpAddress.of("::1")), dns("localhost")));
        node.addresses.forEach(address -> names.add(ip(address)));
        names.add(dns(node.name));
        if (!node.fullName.equals(node.name)) {
            names.add(dns(node.fullName));
        }
        X500Name issuer = X500Name.getInstance(ca.getSubjectX500Principal().getEncoded());
        return sign(
                builder(issuer, serial, clock.instant().minus(BACKDATING), validity, subject, key),
                caKey,
                extension(Extension.basicConstraints, false, new BasicConstraints(false)),
                extension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth)),
                alternativeNames(names),
                extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier(key))),
                extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifier(ca))));
    }

    /** Returns the self-signed certificate of a node that has no cluster CA, valid for 3650 days from now. */
    public X509Certificate selfSigned(String node, KeyPair key) throws GeneralSecurityException {
        X500Name name = name(part(BCStyle.O, "Quorate"), part(BCStyle.CN, node));
        byte[] identifier = identifier(key.getPublic());
        return sign(
                builder(name, randomSerial(), clock.instant(), TEN_YEARS, name, key.getPublic()),
                key.getPrivate(),
                extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(identifier)),
                extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(identifier)),
                extension(Extension.basicConstraints, false, new BasicConstraints(false)),
                alternativeNames(List.of(ip(IpAddress.of("127.0.0.1")), dns("localhost"), dns(node))));
    }

    /**
     * Returns a random serial number. It has 159 bits, so that its encoding with a sign fits the 20 bytes of RFC 5280.
     */
    private BigInteger randomSerial() {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return new BigInteger(1, bytes).shiftRight(1);
    }

    /** The masks set the version (4) and the variant of RFC 9562. */
    private UUID randomUuid() {
        return new UUID((random.nextLong() & ~0xf000L) | 0x4000L, (random.nextLong() >>> 2) | Long.MIN_VALUE);
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, BigInteger serial, Instant from, Duration validity, X500Name subject, PublicKey key) {
        return new X509v3CertificateBuilder(
                issuer,
                serial,
                Date.from(from),
                Date.from(from.plus(validity)),
                subject,
                SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key, Extension... extensions)
            throws GeneralSecurityException {
        try {
            for (Extension extension : extensions) {
                builder.addExtension(extension);
            }
            X509CertificateHolder signed =
                    builder.build(new JcaContentSignerBuilder(signatureAlgorithm(key)).build(key));
            return new JcaX509CertificateConverter().getCertificate(signed);
        } catch (IOException | OperatorCreationException | RuntimeOperatorException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** A cluster generates only RSA keys for its CA, but an operator may have installed a CA of another kind. */
    private static String signatureAlgorithm(PrivateKey key) throws GeneralSecurityException {
        return switch (key) {
            case EdECKey edwards -> edwards.getParams().getName();
            case ECKey _ -> "SHA256withECDSA";
            case PrivateKey _ when key.getAlgorithm().equals("RSA") -> "SHA256withRSA";
            default ->
                throw new GeneralSecurityException("a CA needs an RSA, EC or EdDSA key, not " + key.getAlgorithm());
        };
    }

    /** Verifiers match the identifier that the CA states, however the CA has computed it. */
    private static byte[] identifier(X509Certificate ca) throws GeneralSecurityException {
        byte[] stated = ca.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        if (stated == null) {
            return identifier(ca.getPublicKey());
        }
        return ASN1OctetString.getInstance(ASN1OctetString.getInstance(stated).getOctets())
                .getOctets();
    }

    private static byte[] identifier(PublicKey key) throws GeneralSecurityException {
        return new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key).getKeyIdentifier();
    }

    private static Extension alternativeNames(List<GeneralName> names) throws GeneralSecurityException {
        return extension(Extension.subjectAlternativeName, false, new GeneralNames(names.toArray(GeneralName[]::new)));
    }

    private static Extension extension(ASN1ObjectIdentifier type, boolean critical, ASN1Encodable value)
            throws GeneralSecurityException {
        try {
            return Extension.create(type, critical, value);
        } catch (IOException e) {
            throw new GeneralSecurityException("cannot encode the extension " + type, e);
        }
    }

    private static X500Name name(RDN... parts) {
        return new X500Name(parts);
    }

    private static RDN part(ASN1ObjectIdentifier type, String value) {
        return new RDN(type, new DERUTF8String(value));
    }

    private static GeneralName ip(IpAddress address) {
        return new GeneralName(GeneralName.iPAddress, new DEROctetString(address.toBytes()));
    }

    private static GeneralName dns(String name) {
        return new GeneralName(GeneralName.dNSName, name);
    }
}
