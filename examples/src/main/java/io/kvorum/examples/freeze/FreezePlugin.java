package io.kvorum.examples.freeze;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.spi.interceptor.KeyAccess;
import java.util.List;

/** The README's plug-in: it refuses puts and deletes under one prefix. */
// region page
public final class FreezePlugin implements KvorumPlugin, InterceptorFactory {
    @Override
    public String name() {
        return "freeze";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(this);
    }

    @Override
    public Interceptor create(Config config, InterceptorContext context) {
        ByteString prefix = ByteString.copyFromUtf8("/frozen/");
        return call -> {
            if (call.keys().stream().anyMatch(key -> key.type() == KeyAccess.Type.WRITE && key.overlaps(prefix))) {
                call.refuse(ErrorCode.PERMISSION_DENIED.exception());
            } else {
                call.proceed();
            }
        };
    }
}
// endregion
