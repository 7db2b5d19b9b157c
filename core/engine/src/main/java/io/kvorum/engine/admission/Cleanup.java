package io.kvorum.engine.admission;

import io.kvorum.api.RequestContext;

/**
 * The context of a write by which the member cleans up after a call that has ended. No client waits for the result or could repeat the write
 * elsewhere, so a lagging member proposes it too.
 */
public interface Cleanup extends RequestContext {}
