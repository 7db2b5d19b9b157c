package io.kvorum.e2e.alternative;

@Variant({"kvorum.testing.consensus=journal", "kvorum.failures.long=false"})
final class JournalIT extends EngineSuites {}
