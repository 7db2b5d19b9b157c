package io.kvorum.e2e.alternative;

@Variant({"kvorum.testing.storage=rocksdb", "kvorum.failures.long=false"})
final class RocksDbIT extends EngineSuites {}
