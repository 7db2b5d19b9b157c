# The default settings of this build. The keys are those of a configuration file; "bin/kvorum --help" lists the settings.
# A configuration file, environment variables and flags override them.
storage: rocksdb
wal: file
client-transports: grpc,http
