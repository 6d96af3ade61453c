package org.quorate.management.x509;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.management.x509.OpensslFiles.bytes;
import static org.quorate.management.x509.OpensslFiles.certificate;
import static org.quorate.management.x509.OpensslFiles.key;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that OpenSSL has written for Proxmox, for earlier releases and for operators are read, and written in the same way. */
class KeyFilesTest {
    private static String text(String name) {
        return new String(bytes(name), US_ASCII);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "pkcs1", "sec1", "ec", "ed25519", "ed448", "pss"})
    void thePublicKeyIsTheOneThatOpensslDerives(String name) {
        assertThat(Pem.of(key(name + ".key").getPublic())).asString(US_ASCII).isEqualTo(text(name + ".pub"));
    }

    @Test
    void aKeyAndACertificateAreWrittenAsOpensslWritesThem() {
        assertThat(Pem.of(key("rsa.key").getPrivate())).isEqualTo(bytes("rsa.key"));
        assertThat(Pem.of(certificate("node.pem"))).isEqualTo(bytes("node.pem"));
    }

    @Test
    void aKeyIsFoundInDerAndAmongOtherText() {
        byte[] mixed = ("Bag Attributes\n" + text("node.pem") + text("rsa.key") + text("ec.key"))
                .replace("\n", "\r\n")
                .getBytes(US_ASCII);
        assertThat(PrivateKeys.read(mixed)).contains(key("rsa.key").getPrivate());
        assertThat(PrivateKeys.read(key("rsa.key").getPrivate().getEncoded()))
                .contains(key("rsa.key").getPrivate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"encrypted.key", "encrypted-pkcs1.key", "rsa.pub", "node.pem"})
    void otherFilesHoldNoKey(String name) {
        assertThat(PrivateKeys.readPair(bytes(name))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"rsa,PRIVATE KEY", "ec,PRIVATE KEY", "pkcs1,RSA PRIVATE KEY", "sec1,EC PRIVATE KEY"})
    void aTruncatedKeyIsDamaged(String name, String label) {
        String begin = "-----BEGIN " + label + "-----\n";
        String end = "-----END " + label + "-----\n";
        String file = text(name + ".key");
        byte[] der =
                Base64.getMimeDecoder().decode(file.substring(file.indexOf(begin) + begin.length(), file.indexOf(end)));
        for (int length = 0; length < der.length; length += 1 + length / 8) {
            String cut = begin + Base64.getEncoder().encodeToString(Arrays.copyOf(der, length)) + '\n' + end;
            assertThat(PrivateKeys.readPair(cut.getBytes(US_ASCII))).isEmpty();
            assertThat(PrivateKeys.readPair(Arrays.copyOf(bytes(name + ".key"), length)))
                    .isEmpty();
        }
    }

    @Test
    void aChainIsReadInOrderAndADamagedOneIsEmpty() {
        assertThat(Pem.certificates((text("node.pem") + text("ca.pem")).getBytes(US_ASCII)))
                .containsExactly(certificate("node.pem"), certificate("ca.pem"));
        assertThat(Pem.certificates(new byte[0])).isEmpty();
        assertThat(Pem.certificates(Arrays.copyOf(bytes("node.pem"), 500))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0000000000000000,01", "'',01", "damaged,01", "-5,01", "09,0A", "ff,0100", "0FFF,1000"})
    void theSerialFileCountsAsOpensslDoes(String last, String next) {
        BigInteger serial = CaSerialFile.next(last + '\n');
        assertThat(CaSerialFile.text(serial)).isEqualTo(next + '\n');
    }
}
