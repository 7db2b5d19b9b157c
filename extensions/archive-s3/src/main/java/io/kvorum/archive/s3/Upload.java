package io.kvorum.archive.s3;

import static io.kvorum.archive.s3.IncompleteResponse.required;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Buffers one part at a time. An object that fits into one part takes one request, and a larger one a multipart upload. */
final class Upload extends OutputStream {
    private static final Logger LOG = LoggerFactory.getLogger(Upload.class);
    private static final int PARTS_MAX = 10_000; // S3's limit
    private static final int BYTES_PER_TIMEOUT = 4 << 20;
    private static final String WRITE = "write";
    private static final String ETAG = "ETag";

    private final Bucket bucket;
    private final String name;
    private final String key;
    private final int partBytes;
    private final List<CompletedPart> parts = new ArrayList<>();
    private byte[] buffer = new byte[0];
    private int length;
    private @Nullable String uploadId;

    Upload(Bucket bucket, String name) {
        this.bucket = bucket;
        this.name = name;
        this.key = bucket.key(name);
        this.partBytes = bucket.location().partBytes();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, bytes.length);
        for (int done = 0; done < count; ) {
            if (length == partBytes) {
                sendPart();
            }
            int step = Math.min(count - done, partBytes - length);
            if (length + step > buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.min(partBytes, Math.max(length + step, 2 * buffer.length)));
            }
            System.arraycopy(bytes, offset + done, buffer, length, step);
            length += step;
            done += step;
        }
    }

    private void sendPart() throws IOException {
        if (parts.size() == PARTS_MAX) {
            throw new IOException("cannot write " + bucket.location().describe(name) + ": it has more than " + PARTS_MAX
                    + " parts; increase " + S3Location.PART_SIZE + " in the archive URL");
        }
        if (uploadId == null) {
            uploadId = bucket.send(
                    WRITE,
                    name,
                    s3 -> required(
                            s3.createMultipartUpload(request ->
                                            request.bucket(bucket.name()).key(key))
                                    .uploadId(),
                            "UploadId"));
        }
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(bucket.name())
                .key(key)
                .uploadId(uploadId)
                .partNumber(parts.size() + 1)
                .contentMD5(md5())
                .overrideConfiguration(this::setTimeout)
                .build();
        String tag = bucket.send(
                WRITE, name, s3 -> required(s3.uploadPart(request, body()).eTag(), ETAG));
        parts.add(CompletedPart.builder()
                .partNumber(request.partNumber())
                .eTag(tag)
                .build());
        length = 0;
    }

    /** Makes the object visible. */
    void complete() throws IOException {
        if (uploadId == null) {
            PutObjectRequest request = PutObjectRequest.builder()
                    .bucket(bucket.name())
                    .key(key)
                    .contentMD5(md5())
                    .overrideConfiguration(this::setTimeout)
                    .build();
            bucket.send(
                    WRITE, name, s3 -> required(s3.putObject(request, body()).eTag(), ETAG));
            return;
        }
        sendPart();
        bucket.send(
                WRITE,
                name,
                s3 -> requireObject(s3.completeMultipartUpload(request -> request.bucket(bucket.name())
                        .key(key)
                        .uploadId(uploadId)
                        .multipartUpload(upload -> upload.parts(parts)))));
        uploadId = null;
    }

    /** Any field that describes the object is proof: Ceph 17.2 and 18.2.0 leave the ETag empty. The SDK detects an error in the body. */
    private static CompleteMultipartUploadResponse requireObject(CompleteMultipartUploadResponse response) {
        IncompleteResponse.unless(
                Stream.of(response.eTag(), response.key(), response.location())
                        .anyMatch(field -> field != null && !field.isEmpty()),
                "it has no ETag, Key or Location");
        return response;
    }

    /** Deletes the parts that were sent, which would otherwise be billed indefinitely. */
    void abortIfIncomplete() {
        if (uploadId == null) {
            return;
        }
        boolean interrupted = Thread.interrupted(); // The SDK sends nothing from an interrupted thread
        try {
            bucket.send(
                    "abort the upload of",
                    name,
                    s3 -> s3.abortMultipartUpload(
                            request -> request.bucket(bucket.name()).key(key).uploadId(uploadId)));
        } catch (S3Failure failure) {
            LOG.warn("{}; its parts remain until a lifecycle rule of the bucket deletes them", failure.getMessage());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Limits the duration of a request, because sockets have no write timeout. */
    private void setTimeout(AwsRequestOverrideConfiguration.Builder request) {
        Duration timeout = bucket.location().timeout();
        request.apiCallAttemptTimeout(timeout.multipliedBy(1 + length / BYTES_PER_TIMEOUT));
    }

    private RequestBody body() {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(buffer, 0, length), length, "application/octet-stream");
    }

    private String md5() {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(buffer, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java installation has no MD5, which S3 uploads need", missing);
        }
    }
}
