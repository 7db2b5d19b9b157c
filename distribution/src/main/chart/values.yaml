# Number of members. To add one later, run "kvorumctl member add" with its name and peer URL, then increase this number and set
# initialClusterState=existing.
replicas: 3
# What a member without data does: "new" bootstraps a cluster, "existing" joins the running one.
initialClusterState: new

image:
  repository: kvorum
  # Defaults to the chart's appVersion
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Additional server flags, such as --auto-compaction-retention=1h
arguments: []
# Additional JVM options. Without -Xmx, the heap can grow to half of the memory limit.
javaOptions: ""

resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

storage:
  size: 8Gi
  # Empty selects the default StorageClass
  className: ""

# Names of Secrets that contain tls.crt, tls.key and ca.crt. docs/packages.md lists the DNS names that the certificates need.
tls:
  # Enables TLS for client connections
  secret: ""
  # Requires clients to present a certificate signed by ca.crt. Needs tls.secret.
  clientCertificates: false
  # Enables mutual TLS between members
  peerSecret: ""

# Restores a snapshot when the release is first installed. A member that loses its volume or is added later is not restored.
# All members read the snapshot, so several nodes must be able to mount the volume.
restore:
  # Any Kubernetes volume source, such as {persistentVolumeClaim: {claimName: backups}}
  volume: {}
  # Path of the snapshot in that volume
  file: backup.db

monitoring:
  # Creates a ServiceMonitor. Needs the Prometheus Operator.
  serviceMonitor: false
  # Labels by which Prometheus selects the ServiceMonitor
  labels: {}

nodeSelector: {}
tolerations: []
