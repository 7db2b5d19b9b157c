package io.kvorum.engine.admission;

import io.kvorum.api.RequestContext;

/** The context of a write whose result the member needs even if the call is cancelled, but which is not proposed after that. */
public interface Abandonable extends RequestContext {
    boolean abandoned();
}
