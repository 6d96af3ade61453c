package org.quorate.management.x509;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.management.x509.OpensslFiles.bytes;
import static org.quorate.management.x509.OpensslFiles.certificate;
import static org.quorate.management.x509.OpensslFiles.key;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.IpAddress;
import org.quorate.management.x509.CertificateIssuer.NodeNames;

/** Compares certificates with those of OpenSSL. RSA signatures are deterministic, so the same input must give the same bytes. */
class CertificateIssuerTest {
    private static final Instant NOW = Instant.parse("2026-01-02T12:00:00.5Z");
    private static final RandomGenerator ALL_ONES = () -> -1L;
    private static final NodeNames ALPHA =
            new NodeNames("alpha", "alpha.example.org", List.of(IpAddress.of("2001:db8::1")));

    private final CertificateIssuer issuer = new CertificateIssuer(InstantSource.fixed(NOW), ALL_ONES);
    private final Path directory;

    CertificateIssuerTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private X509Certificate node(NodeNames names, X509Certificate ca, KeyPair caKey) throws GeneralSecurityException {
        return issuer.node(
                names,
                key("rsa.key").getPublic(),
                BigInteger.valueOf(0x80),
                Duration.ofDays(730),
                ca,
                caKey.getPrivate());
    }

    private X509Certificate node(NodeNames names) throws GeneralSecurityException {
        return node(names, certificate("ca.pem"), key("ca.key"));
    }

    private void write(String name, byte[] content) throws IOException {
        Files.write(directory.resolve(name), content);
    }

    private String openssl(String arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), US_ASCII);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void assertOpensslAccepts(X509Certificate node, Instant time) throws Exception {
        write("node.pem", Pem.of(node));
        assertThat(openssl("verify -CAfile ca.pem -check_ss_sig -purpose sslserver -verify_hostname alpha"
                        + " -verify_ip 2001:db8::1 -attime " + time.getEpochSecond() + " node.pem"))
                .isEqualTo("node.pem: OK\n");
    }

    @Test
    void theCaIsByteForByteThatOfOpenssl() throws GeneralSecurityException {
        assertThat(Pem.of(issuer.ca(key("ca.key")))).isEqualTo(bytes("ca.pem"));
    }

    @Test
    void aNodeCertificateIsByteForByteThatOfOpenssl() throws GeneralSecurityException {
        assertThat(Pem.of(node(ALPHA))).isEqualTo(bytes("node.pem"));
    }

    @Test
    void aSelfSignedCertificateDiffersFromThatOfOpensslOnlyInSerialAndSignature() throws Exception {
        write("old.pem", bytes("self-signed.pem"));
        String _ = openssl("x509 -in old.pem -out certificate.pem");
        Instant then = Pem.certificates(Files.readAllBytes(directory.resolve("certificate.pem")))
                .getFirst()
                .getNotBefore()
                .toInstant();
        KeyPair key = key("self-signed.pem");
        X509Certificate made = new CertificateIssuer(InstantSource.fixed(then), ALL_ONES).selfSigned("alpha", key);
        made.verify(key.getPublic());
        write("new.pem", Pem.of(made));
        String show = "x509 -noout -text -nameopt show_type -certopt no_serial,no_sigdump -in ";
        assertThat(openssl(show + "new.pem")).contains("DNS:alpha").isEqualTo(openssl(show + "old.pem"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkcs1.key", "sec1.key", "ed25519.key"})
    void opensslVerifiesTheChainOfACaWithAnotherKindOfKey(String name) throws Exception {
        X509Certificate ca = issuer.ca(key(name));
        write("ca.pem", Pem.of(ca));
        assertOpensslAccepts(node(ALPHA, ca, key(name)), NOW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0102030405", "none"})
    void anOperatorsCaMayHaveAnyKeyIdentifier(String identifier) throws Exception {
        write("ca.key", bytes("ec.key"));
        String _ = openssl("req -x509 -key ca.key -subj /C=AT/CN=own -addext authorityKeyIdentifier=none"
                + " -addext subjectKeyIdentifier=" + identifier + " -out ca.pem");
        X509Certificate ca = Pem.certificates(Files.readAllBytes(directory.resolve("ca.pem")))
                .getFirst();
        Instant then = ca.getNotBefore().toInstant();
        assertOpensslAccepts(
                new CertificateIssuer(InstantSource.fixed(then), ALL_ONES)
                        .node(
                                ALPHA,
                                key("rsa.key").getPublic(),
                                BigInteger.ONE,
                                Duration.ofDays(9),
                                ca,
                                key("ec.key").getPrivate()),
                then);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA_2048", "EC_P256"})
    void opensslAcceptsAGeneratedKey(KeyPairSource.Type type) throws Exception {
        KeyPair key = KeyPairSource.of(new SecureRandom()).generate(type);
        write("new.key", Pem.of(key.getPrivate()));
        assertThat(openssl("pkey -in new.key -check -pubout"))
                .contains("Key is valid", new String(Pem.of(key.getPublic()), US_ASCII));
        assertThat(PrivateKeys.readPair(Pem.of(key.getPrivate())).map(KeyPair::getPublic))
                .contains(key.getPublic());
    }

    @Test
    void aNodeWithoutADomainIsNamedOnceAndTheScopeOfItsAddressIsLeftOut() throws Exception {
        write(
                "node.pem",
                Pem.of(node(new NodeNames(
                        "beta", "beta", List.of(IpAddress.of("fe80::2").withScope(3))))));
        assertThat(openssl("x509 -noout -ext subjectAltName -in node.pem"))
                .endsWith(" DNS:localhost, IP Address:FE80:0:0:0:0:0:0:2, DNS:beta\n");
    }

    @Test
    void aFullNameOfMoreThan64CharactersIsOnlyAnAlternativeName() throws GeneralSecurityException {
        String longest = "alpha." + "x".repeat(58);
        assertThat(node(new NodeNames("alpha", longest, ALPHA.addresses()))
                        .getSubjectX500Principal()
                        .getName())
                .startsWith("CN=" + longest + ',');
        X509Certificate longer = node(new NodeNames("alpha", longest + 'x', ALPHA.addresses()));
        assertThat(longer.getSubjectX500Principal().getName()).startsWith("CN=alpha,");
        assertThat(longer.getSubjectAlternativeNames()).anyMatch(name -> name.contains(longest + 'x'));
    }

    @Test
    void eachCaHasItsOwnNameAndSerialAndMayOutlastTheYear2049() throws GeneralSecurityException {
        CertificateIssuer late =
                new CertificateIssuer(InstantSource.fixed(Instant.parse("2045-01-02T00:00:00Z")), new Random(1));
        X509Certificate first = late.ca(key("rsa.key"));
        X509Certificate second = late.ca(key("rsa.key"));
        assertThat(first.getSubjectX500Principal()).isNotEqualTo(second.getSubjectX500Principal());
        assertThat(first.getSerialNumber()).isPositive().isNotEqualTo(second.getSerialNumber());
        assertThat(first.getNotAfter().toInstant()).isEqualTo("2054-12-30T00:00:00Z");
    }

    @Test
    void aCaWithAnRsaPssKeyIsRefused() {
        assertThatThrownBy(() -> issuer.ca(key("pss.key")))
                .isInstanceOf(GeneralSecurityException.class)
                .hasMessage("a CA needs an RSA, EC or EdDSA key, not RSASSA-PSS");
    }

    @Test
    void issuingRegistersNoSecurityProvider() throws GeneralSecurityException {
        assertThat(issuer.ca(key("sec1.key")).getSigAlgName()).isEqualTo("SHA256withECDSA");
        assertThat(Arrays.stream(Security.getProviders()).map(Provider::getName))
                .doesNotContain("BC");
    }
}
