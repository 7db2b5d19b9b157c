package io.kvorum.examples.guard;

import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.tck.interceptor.InterceptorContract;

final class GuardContractTest extends InterceptorContract {
    @Override
    protected InterceptorFactory factory() {
        return new GuardPlugin();
    }
}
