package io.kvorum.e2e.alternative;

@Variant({"kvorum.testing.consensus=ratis", "kvorum.failures.long=false"})
final class RatisIT extends EngineSuites {}
