package dev.vitrine.engine.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// The two SCRAM mechanisms (RFC 5802).
public enum Scram {
    SHA_256(1, 256),
    SHA_512(2, 512);

    /// The fewest iterations that Kafka accepts, and its default.
    public static final int ITERATIONS_MIN = 4_096;

    public static final int ITERATIONS_MAX = 16_384;

    private final byte code;
    private final int bits;

    Scram(int code, int bits) {
        this.code = (byte) code;
        this.bits = bits;
    }

    public static Optional<Scram> of(byte code) {
        return Stream.of(values()).filter(each -> each.code == code).findFirst();
    }

    public static Optional<Scram> named(String name) {
        return Stream.of(values()).filter(each -> each.text().equals(name)).findFirst();
    }

    /// Its number in requests.
    public byte code() {
        return code;
    }

    int bits() {
        return bits;
    }

    /// `SCRAM-SHA-256`
    public String text() {
        return "SCRAM-SHA-" + bits;
    }

    /// What a broker keeps of a password.
    ///
    /// @param saltedPassword not empty
    public ScramKeys keys(byte[] salt, byte[] saltedPassword, int iterations) {
        Base64.Encoder base64 = Base64.getEncoder();
        return new ScramKeys(
                iterations,
                base64.encodeToString(salt),
                base64.encodeToString(hash(hmac(saltedPassword, "Client Key"))),
                base64.encodeToString(hmac(saltedPassword, "Server Key")));
    }

    byte[] hash(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(bytes);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java has no hash for " + text(), e);
        }
    }

    byte[] hmac(byte[] key, String message) {
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac.doFinal(message.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java has no HMAC for " + text(), e);
        }
    }
}
