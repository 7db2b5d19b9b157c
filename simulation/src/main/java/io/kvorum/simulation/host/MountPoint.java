package io.kvorum.simulation.host;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** A host's files as a process sees them: each call reaches the volume that is visible at that moment. Tests plant bugs in subclasses. */
public class MountPoint extends VolumeDecorator {
    public static final Path DATA = Path.of("/simulated-host/data");

    private final Supplier<HostVolume> visible;

    public MountPoint(Supplier<HostVolume> visible) {
        super(visible.get().disk().volume());
        this.visible = visible;
    }

    public HostVolume visible() {
        return visible.get();
    }

    @Override
    protected Volume checked() {
        return visible().disk().volume();
    }

    @Override
    public boolean exists(Path path) {
        return checked().exists(path);
    }

    @Override
    public boolean isDirectory(Path path) {
        return checked().isDirectory(path);
    }

    @Override
    public List<String> list(Path path) throws IOException {
        return checked().list(path);
    }

    @Override
    public long usableBytes(Path path) {
        return checked().usableBytes(path);
    }

    @Override
    public String identity(Path path) throws IOException {
        return checked().identity(path);
    }

    @Override
    public void syncDirectory(Path path) throws IOException {
        checked().syncDirectory(path);
    }
}
