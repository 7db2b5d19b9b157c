package io.kvorum.engine.config;

import io.kvorum.spi.Bytes;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The shared secret that authorises a new member. Only signatures made with it leave this class. Thread-safe. */
public final class JoinSecret {

    private static final String ALGORITHM = "HmacSHA256";

    private final SecretKeySpec key;

    /** @param text not empty */
    public JoinSecret(String text) {
        this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    public Bytes sign(Bytes message) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return Bytes.wrap(mac.doFinal(message.toByteArray()));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, impossible);
        }
    }

    /** Compares in constant time. */
    public boolean verifies(Bytes message, Bytes signature) {
        return MessageDigest.isEqual(sign(message).toByteArray(), signature.toByteArray());
    }
}
