package io.kvorum.server.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.engine.config.SignedTokens;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TokenSetupTest {
    private static final long NOW = 1_700_000_000_000L;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "RS256,RSA",
        "RS384,RSA",
        "RS512,RSA",
        "PS256,RSA",
        "PS384,RSA",
        "PS512,RSA",
        "ES256,secp256r1",
        "ES384,secp384r1",
        "ES512,secp521r1",
        "EdDSA,Ed25519"
    })
    void r216_c30_aTokenSaysWhoseItIsAndAtWhichRevision(String method, String kind) throws Exception {
        KeyPair pair = pair(kind);
        String keys = "pub-key=" + pem("public", "PUBLIC KEY", pair.getPublic()) + ",priv-key="
                + pem("private", "PRIVATE KEY", pair.getPrivate());
        SignedTokens tokens = tokens("jwt,sign-method=" + method + ",ttl=10m," + keys);

        String token = tokens.sign("alice", 7).orElseThrow();

        assertThat(tokens.read(token)).contains(new SignedTokens.Claims("alice", 7, Long.MIN_VALUE, NOW + 600_000));
        assertThat(tokens.read(token.substring(0, token.length() - 8) + "AAAAAAAA"))
                .isEmpty();
        assertThat(tokens.read("abc.5")).isEmpty();
    }

    @Test
    void c30_aMemberWithThePublicKeyAloneOnlyReads() throws Exception {
        KeyPair pair = pair("RSA");
        String secret = pem("private", "PRIVATE KEY", pair.getPrivate());
        String token = tokens("jwt,sign-method=RS256,priv-key=" + secret)
                .sign("bob", 1)
                .orElseThrow();
        SignedTokens reader = tokens("jwt,sign-method=RS256,pub-key=" + pem("public", "PUBLIC KEY", pair.getPublic()));

        assertThat(reader.sign("bob", 1)).isEmpty();
        assertThat(reader.read(token)).isPresent();
    }

    @Test
    void aTokenOfAnotherMethodIsNone() throws Exception {
        String keys = ",priv-key=" + pem("private", "PRIVATE KEY", pair("RSA").getPrivate());
        String token = tokens("jwt,sign-method=RS256" + keys).sign("bob", 1).orElseThrow();
        assertThat(tokens("jwt,sign-method=RS512" + keys).read(token)).isEmpty();
    }

    /** The columns: claims beside the user's name, then whether the token counts a minute ago, now and in a minute. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'revision':7|yes|yes|yes",
                "'revision':7.0,'exp':1700000030|yes|yes|no",
                "'revision':7.9,'exp':1700000030.9|yes|yes|no",
                "'revision':7e0,'exp':1.7e9|yes|no|no",
                "'revision':7,'nbf':1699999990|no|yes|yes",
                "'revision':7,'nbf':1.7e9|no|yes|yes",
                "'revision':7,'nbf':1700000001|no|no|yes",
                "'revision':7,'nbf':0,'exp':1e15|yes|yes|yes",
                "'revision':7,'iat':1800000000,'aud':['a','b'],'iss':'corp','sub':'x','jti':'1'|yes|yes|yes",
                "'revision':7,'iat':'yesterday','aud':5,'iss':5,'sub':{},'jti':[1]|yes|yes|yes",
                "'revision':7,'exp':-5|no|no|no",
                "'revision':7,'exp':0|no|no|no",
                "'revision':7,'exp':'9999999999'|no|no|no",
                "'revision':7,'exp':null|no|no|no",
                "'revision':7,'exp':1e300|no|no|no",
                "'revision':7,'nbf':'x'|no|no|no",
                "'revision':7,'nbf':null|no|no|no",
                "'revision':'7'|no|no|no",
                "'revision':null|no|no|no",
                "'exp':1800000000|no|no|no",
                "'revision':7,'username':null|no|no|no",
                "'revision':7,'username':5|no|no|no"
            })
    void r216_aTokenOfAnIssuerOfOnesOwnCountsAsInEtcd(String claims, String before, String now, String after)
            throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "x".repeat(64));
        SignedTokens tokens = tokens("jwt,sign-method=HS256,priv-key=" + secret);
        String user = claims.contains("username") ? "" : "'username':'alice',";
        Optional<SignedTokens.Claims> read =
                tokens.read(foreign(Files.readAllBytes(secret), "{" + (user + claims).replace('\'', '"') + "}"));

        assertThat(read.stream().allMatch(it -> it.user().equals("alice") && it.authRevision() == 7))
                .isTrue();
        assertThat(Stream.of(-60_000, 0, 60_000)
                        .map(shift -> read.filter(it -> it.holdsAt(NOW + shift)).isPresent() ? "yes" : "no"))
                .containsExactly(before, now, after);
    }

    /** A token as any program may make it. */
    private static String foreign(byte[] secret, String claims) throws Exception {
        Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
        String signed = encoder.encodeToString("{\"alg\":\"HS256\",\"kid\":\"1\"}".getBytes(StandardCharsets.UTF_8))
                + "." + encoder.encodeToString(claims.getBytes(StandardCharsets.UTF_8));
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        return signed + "." + encoder.encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "0s", "-5m"})
    void aTokenThatWouldNotLiveAtAllLivesForTheUsualTime(String lifetime) throws Exception {
        Path secret = Files.writeString(folder.resolve("secret"), "x".repeat(64));
        SignedTokens tokens = tokens("jwt,sign-method=HS256,pub-key=,priv-key=" + secret + ",ttl=" + lifetime);
        assertThat(tokens.read(tokens.sign("a", 1).orElseThrow()))
                .contains(new SignedTokens.Claims("a", 1, Long.MIN_VALUE, NOW + 300_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HS256", "HS384", "HS512"})
    void c30_aSharedSecretMustBeLongEnough(String method) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "x".repeat(64));
        SignedTokens tokens = tokens("jwt,sign-method=" + method + ",priv-key=" + secret);
        assertThat(tokens.read(tokens.sign("a", 1).orElseThrow())).isPresent();

        Files.writeString(secret, "short");
        assertThatThrownBy(() -> tokens("jwt,sign-method=" + method + ",priv-key=" + secret))
                .hasMessageContaining("has 5 bytes, but " + method + " needs");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "jwt,a|auth: invalid auth options",
                "jwt,ttl=1m,ttl=2m|auth: invalid auth options",
                "token|auth: invalid auth options",
                "jwt,sign-method=none|auth: invalid auth signature method",
                "jwt,sign-method=RS256|auth: missing key data",
                "jwt,sign-method=RS256,priv-key=nowhere|does not exist"
            })
    void c31_aWrongOptionIsNamed(String option, String message) {
        assertThatThrownBy(() -> tokens(option))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void c31_keysThatDoNotBelongTogetherAreRefused() throws Exception {
        String keys = "pub-key=" + pem("public", "PUBLIC KEY", pair("RSA").getPublic()) + ",priv-key="
                + pem("private", "PRIVATE KEY", pair("RSA").getPrivate());
        assertThatThrownBy(() -> tokens("jwt,sign-method=RS256," + keys))
                .hasMessageContaining("auth: public and private keys don't match");
    }

    private static SignedTokens tokens(String option) {
        return TokenSetup.signed(TokenOptions.parse(option), () -> NOW);
    }

    private static KeyPair pair(String kind) throws Exception {
        if (!kind.startsWith("secp")) {
            return KeyPairGenerator.getInstance(kind).generateKeyPair();
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(kind));
        return generator.generateKeyPair();
    }

    private String pem(String file, String title, Key key) throws IOException {
        String text = "-----BEGIN " + title + "-----\n"
                + Base64.getMimeEncoder().encodeToString(key.getEncoded()) + "\n-----END " + title + "-----\n";
        return Files.writeString(folder.resolve(file), text).toString();
    }
}
