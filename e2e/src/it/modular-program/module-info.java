module demo {
    requires io.kvorum.server;
    requires java.net.http;

    provides io.kvorum.spi.KvorumPlugin with demo.OwnPlugin;
}
