package io.kvorum.spi.auth;

import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What a client presents to prove its identity. Later releases may add kinds, for which an authenticator returns an empty result.
 * {@code toString} omits secrets.
 */
public interface Credential {
    /** The user name and password of an {@code Authenticate} request. Either may be empty. */
    record Password(String user, String password) implements Credential {
        @Override
        public String toString() {
            return "Password[user=" + user + "]";
        }
    }

    /** The token of a call, without the {@code Bearer} prefix. */
    record Token(String value) implements Credential {
        @Override
        public String toString() {
            return "Token";
        }
    }

    /**
     * The TLS client certificate of a call that has no token. The member has verified it against {@code --trusted-ca-file}.
     *
     * @param chain never empty; the client's certificate comes first
     */
    record Certificate(List<X509Certificate> chain) implements Credential {
        public Certificate {
            chain = List.copyOf(chain);
            if (chain.isEmpty()) {
                throw new IllegalArgumentException("the certificate chain is empty");
            }
        }

        @Override
        public String toString() {
            return "Certificate[" + chain.get(0).getSubjectX500Principal() + "]";
        }
    }
}
