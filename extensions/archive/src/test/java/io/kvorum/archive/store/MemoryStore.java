package io.kvorum.archive.store;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A store with short pages, whose objects a test can damage. */
public class MemoryStore implements ObjectStore {
    private static final int PAGE = 7;

    public final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

    @Override
    public void put(String name, Content content) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        content.writeTo(out);
        objects.put(name, out.toByteArray());
    }

    @Override
    public InputStream get(String name) throws IOException {
        byte[] object = objects.get(name);
        if (object == null) {
            throw new NoSuchFileException(name);
        }
        return new ByteArrayInputStream(object);
    }

    @Override
    public List<Listed> listPage(String prefix, String after) throws IOException {
        return objects.tailMap(after.compareTo(prefix) > 0 ? after : prefix, false).entrySet().stream()
                .takeWhile(object -> object.getKey().startsWith(prefix))
                .limit(PAGE)
                .map(object -> new Listed(object.getKey(), object.getValue().length))
                .toList();
    }

    @Override
    public void delete(String name) throws IOException {
        objects.remove(name);
    }
}
