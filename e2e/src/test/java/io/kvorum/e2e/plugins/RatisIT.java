package io.kvorum.e2e.plugins;

import io.kvorum.e2e.fixtures.EngineSuites;
import io.kvorum.e2e.fixtures.Variant;

@Variant({"kvorum.testing.consensus=ratis", "kvorum.failures.long=false"})
final class RatisIT extends EngineSuites {}
