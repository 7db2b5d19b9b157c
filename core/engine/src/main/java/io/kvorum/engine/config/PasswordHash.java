package io.kvorum.engine.config;

/** Makes of a password what is stored of it. Any thread. */
public interface PasswordHash {
    /** What servers use (R238). */
    PasswordHash BCRYPT = new Bcrypt();

    /**
     * Hashes a password.
     *
     * @param password 72 bytes at most
     * @param salt 16 random bytes
     * @param cost 4 to 31; each step doubles the time
     * @return in the form of bcrypt, which names its salt and cost
     */
    String hash(byte[] password, byte[] salt, int cost);

    /** Whether a hash is that of a password; false if it is no hash at all. */
    boolean matches(byte[] password, byte[] hash);
}
