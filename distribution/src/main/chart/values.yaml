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

# Continuous backup
archive:
  # file:///archive/NAME with claimName, or s3://BUCKET/PREFIX?region=REGION with an image that has the S3 plug-in
  url: ""
  # An existing PersistentVolumeClaim, mounted at /archive. All members write to it, so it needs the access mode ReadWriteMany.
  claimName: ""
  # A Secret whose entry "key" encrypts the archive: 64 hexadecimal digits
  keySecret: ""
  # A Secret whose entries become environment variables, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  credentialsSecret: ""
  # How far back the archive can restore, such as 720h. Empty selects the server's default.
  retention: ""
  # Size in bytes above which the oldest data is deleted early. Empty for no limit.
  maxBytes: ""
  # ID of the cluster from which this one was restored, if it had another release name, namespace, size or peer scheme and used this url
  previousCluster: ""

# An existing ServiceAccount for the pods, for example one that is bound to a role with access to the archive's bucket
serviceAccountName: ""

# Restores a snapshot or an archive when the release is first installed. A member that loses its volume or is added later is not restored.
# All members read the source, so several nodes must be able to mount the volume.
restore:
  # Any Kubernetes volume source, such as {persistentVolumeClaim: {claimName: backups}}
  volume: {}
  # Path of the snapshot in that volume
  file: backup.db
  # Instead of a snapshot. The first four values are like those under "archive", and are not inherited from there.
  archive:
    url: ""
    claimName: ""
    keySecret: ""
    credentialsSecret: ""
    # Required, so that all members restore the same state. "kvorumutl archive list" and "log" show revisions with their times.
    revision: ""
    # Required if several timelines contain the revision
    timeline: ""

monitoring:
  # Creates a ServiceMonitor. Needs the Prometheus Operator.
  serviceMonitor: false
  # Labels by which Prometheus selects the ServiceMonitor
  labels: {}

nodeSelector: {}
tolerations: []
