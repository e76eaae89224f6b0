package dev.vitrine.engine.security;

import java.security.GeneralSecurityException;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/// A credential that a new cluster starts with, as after `kafka-storage format --add-scram`.
public record ScramCredential(String user, Scram mechanism, ScramKeys keys) {
    public static ScramCredential of(
            String user, Scram mechanism, String password, byte[] salt, int iterations) {
        var input = new PBEKeySpec(password.toCharArray(), salt, iterations, mechanism.bits());
        try {
            byte[] salted =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA" + mechanism.bits())
                            .generateSecret(input)
                            .getEncoded();
            return new ScramCredential(user, mechanism, mechanism.keys(salt, salted, iterations));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java has no PBKDF2 for " + mechanism.text(), e);
        }
    }
}
