package io.kvorum.archive.s3;

import io.kvorum.archive.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.List;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/** Keeps each object under its name, below the URL's prefix. */
final class S3Store implements ObjectStore {
    private final Bucket bucket;
    private final int pageObjects;

    S3Store(Bucket bucket, int pageObjects) {
        this.bucket = bucket;
        this.pageObjects = pageObjects;
    }

    @Override
    public void put(String name, Content content) throws IOException {
        Upload upload = new Upload(bucket, name);
        try {
            content.writeTo(upload);
            upload.complete();
        } finally {
            upload.abortIfIncomplete();
        }
    }

    @Override
    public InputStream get(String name) throws IOException {
        try {
            return new Download(bucket, name);
        } catch (S3Failure failure) {
            throw failure.isMissingObject()
                    ? new NoSuchFileException(bucket.location().describe(name))
                    : failure;
        }
    }

    @Override
    public List<byte[]> getAll(List<String> names) throws IOException {
        return ConcurrentRequests.send(names, name -> {
            try (InputStream in = get(name)) {
                return in.readAllBytes();
            }
        });
    }

    @Override
    public void deleteAll(List<String> names) throws IOException {
        ConcurrentRequests.send(names, name -> {
            delete(name);
            return name;
        });
    }

    @Override
    public List<Listed> listPage(String prefix, String after) throws IOException {
        return list(prefix, after, 1);
    }

    @Override
    public List<Listed> list(String prefix, String after) throws IOException {
        return list(prefix, after, Long.MAX_VALUE);
    }

    private List<Listed> list(String prefix, String after, long pages) throws IOException {
        ListObjectsV2Request request = ListObjectsV2Request.builder()
                .bucket(bucket.name())
                .prefix(bucket.key(prefix))
                .startAfter(after.isEmpty() ? null : bucket.key(after))
                .maxKeys(pageObjects)
                .build();
        int nameStart = bucket.location().prefix().length();
        // S3 may return an empty page before the end, for example while it skips deleted versions.
        return bucket.send(
                "list",
                prefix,
                s3 -> s3.listObjectsV2Paginator(request).stream()
                        .filter(page -> !page.contents().isEmpty())
                        .limit(pages)
                        .flatMap(page -> page.contents().stream())
                        .map(object -> new Listed(object.key().substring(nameStart), object.size()))
                        .sorted(Comparator.comparing(Listed::name)) // Some servers sort directory by directory
                        .toList());
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            bucket.send(
                    "delete",
                    name,
                    s3 -> s3.deleteObject(
                            request -> request.bucket(bucket.name()).key(bucket.key(name))));
        } catch (S3Failure failure) {
            // Amazon S3 reports success for a missing object, but not all compatible servers do.
            if (!failure.isMissingObject()) {
                throw failure;
            }
        }
    }

    @Override
    public void close() {
        bucket.close();
    }
}
