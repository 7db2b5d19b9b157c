package io.kvorum.examples.guard;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.KeyAccess;

// region page
/** Allows only one user to delete ranges of keys. */
record GuardInterceptor(String administrator) implements Interceptor {
    @Override
    public void intercept(Call call) {
        boolean deletesRange =
                call.keys().stream().anyMatch(key -> key.type() == KeyAccess.Type.WRITE && key.isRange());
        if (deletesRange && !call.user().equals(administrator)) {
            call.refuse(ErrorCode.PERMISSION_DENIED.exception());
        } else {
            call.proceed();
        }
    }
}
// endregion
