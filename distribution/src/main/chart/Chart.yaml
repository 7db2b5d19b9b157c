apiVersion: v2
name: kvorum
description: A strongly consistent key-value store compatible with etcd
type: application
version: ${project.version}
appVersion: ${project.version}
kubeVersion: ">=1.27.0-0"
