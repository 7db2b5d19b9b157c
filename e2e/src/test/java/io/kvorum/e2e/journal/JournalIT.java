package io.kvorum.e2e.journal;

import io.kvorum.e2e.fixtures.EngineSuites;
import io.kvorum.e2e.fixtures.Variant;

@Variant({"kvorum.testing.consensus=journal", "kvorum.failures.long=false"})
final class JournalIT extends EngineSuites {}
