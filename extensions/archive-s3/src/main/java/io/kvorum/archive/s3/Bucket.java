package io.kvorum.archive.s3;

import io.kvorum.spi.ComponentException;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sends requests to a bucket, with retries. Thread-safe. */
final class Bucket implements AutoCloseable {
    static final int ATTEMPTS = 5;

    private final S3Location location;
    private final AwsCredentialsProvider credentials;
    private final S3Client client;

    /** @param credentials closed with this object */
    Bucket(S3Location location, AwsCredentialsProvider credentials) {
        this.location = location;
        this.credentials = credentials;
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(new StreamingHttpClient(location.timeout()))
                .region(region(location))
                .credentialsProvider(credentials)
                .forcePathStyle(location.pathStyle())
                // Many compatible servers reject the SDK's trailing checksums. Uploads send Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // The JDK's client drops the error response to "Expect: 100-continue".
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .overrideConfiguration(all -> all.retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(ATTEMPTS)
                        .build()));
        location.endpoint().ifPresent(endpoint -> EndpointHost.configure(builder, endpoint));
        try {
            this.client = builder.build();
        } catch (RuntimeException invalid) {
            throw new ComponentException("cannot configure the S3 client ("
                    + invalid.getClass().getSimpleName() + "); check the AWS_* variables and the files in ~/.aws");
        }
    }

    /** The SDK's default would also query the instance metadata service, which could delay a member's start. */
    private static Region region(S3Location location) {
        if (location.region().isPresent()) {
            return Region.of(location.region().get());
        }
        try {
            return new AwsRegionProviderChain(new SystemSettingsRegionProvider(), new AwsProfileRegionProvider())
                    .getRegion();
        } catch (SdkClientException none) {
            if (location.endpoint().isPresent()) {
                return Region.US_EAST_1;
            }
            throw new IllegalArgumentException(
                    "the bucket's region is missing; add an option such as ?region=eu-west-1, or set AWS_REGION");
        }
    }

    S3Location location() {
        return location;
    }

    String name() {
        return location.bucket();
    }

    String key(String object) {
        return location.prefix() + object;
    }

    /** @param verb describes the request in an error message, where the object's URL follows it */
    <T> T send(String verb, String object, Function<S3Client, T> request) throws S3Failure {
        String action = verb + " " + location.describe(object);
        try {
            // Credentials are cached. Resolving them first distinguishes their errors from those of the request.
            credentials.resolveCredentials();
        } catch (RuntimeException unavailable) {
            throw S3Failure.noCredentials(action, unavailable);
        }
        try {
            return request.apply(client);
        } catch (RuntimeException failure) {
            throw S3Failure.of(action, failure);
        }
    }

    @Override
    public void close() {
        client.close();
        CredentialChain.close(credentials);
    }
}
