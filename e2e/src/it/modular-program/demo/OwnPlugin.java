package demo;

import io.kvorum.spi.KvorumPlugin;

/** Reports that the server has found it. */
public final class OwnPlugin implements KvorumPlugin {
    public OwnPlugin() {
        System.out.println("own plug-in: loaded");
    }

    @Override
    public String name() {
        return "own";
    }

    @Override
    public int spiVersion() {
        return io.kvorum.spi.SpiVersion.CURRENT;
    }
}
