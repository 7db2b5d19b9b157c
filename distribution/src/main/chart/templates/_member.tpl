{{- /* What the pods of the StatefulSet and of the journal's Deployment share. Nothing here may depend on "replicas", or scaling would restart all pods. */ -}}

{{- define "kvorum.member.metadata" -}}
labels:
  {{- include "kvorum.textMap" (merge (include "kvorum.labels" . | fromYaml) (.Values.podLabels | default dict)) | nindent 2 }}
{{- with .Values.podAnnotations }}
annotations:
  {{- include "kvorum.textMap" . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "kvorum.member.pod" -}}
{{ include "kvorum.pod" . }}
terminationGracePeriodSeconds: 30
{{- with .Values.affinity }}
affinity:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- $byNode := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "ScheduleAnyway" }}
topologySpreadConstraints:
  {{- range .Values.topologySpreadConstraints | default (list $byNode) }}
  - {{ toYaml . | indent 4 | trim }}
    {{- if not (hasKey . "labelSelector") }}
    labelSelector:
      matchLabels:
        {{- include "kvorum.selector" $ | nindent 8 }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Without arguments and variables. */ -}}
{{- define "kvorum.member.container" -}}
{{- $archive := .Values.archive | default dict }}
{{- include "kvorum.container" . }}
{{- if or $archive.credentialsSecret .Values.extraEnvFrom }}
envFrom:
  {{- with $archive.credentialsSecret }}
  - secretRef: {name: {{ include "kvorum.quoted" . }}}
  {{- end }}
  {{- with .Values.extraEnvFrom }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
ports:
  - {name: client, containerPort: 2379}
  - {name: peer, containerPort: 2380}
  - {name: metrics, containerPort: 2381}
  {{- range .Values.extraPorts | default list }}
  - {name: {{ .name | quote }}, containerPort: {{ .port }}}
  {{- end }}
startupProbe:
  httpGet: {path: /livez, port: metrics}
  periodSeconds: 5
  timeoutSeconds: 5
  failureThreshold: 120
livenessProbe:
  httpGet: {path: /livez, port: metrics}
  periodSeconds: 10
  timeoutSeconds: 10
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /readyz, port: metrics}
  periodSeconds: 5
  timeoutSeconds: 5
resources:
  {{- toYaml .Values.resources | nindent 2 }}
volumeMounts:
  {{- include "kvorum.member.mounts" . | nindent 2 }}
  {{- if $archive.claimName }}
  - {name: archive, mountPath: /archive}
  {{- end }}
  {{- if $archive.keySecret }}
  - {name: archive-key, mountPath: /keys/archive, readOnly: true}
  {{- end }}
{{- end }}

{{- /* The flags that do not depend on the member's address. They come last, so that "arguments" can override all others. */ -}}
{{- define "kvorum.member.arguments" -}}
- --name=$(POD_NAME)
- --data-dir=/var/lib/kvorum/data
- --listen-peer-urls={{ include "kvorum.peerScheme" . }}://0.0.0.0:2380
- --listen-client-urls={{ include "kvorum.clientScheme" . }}://0.0.0.0:2379
- --listen-metrics-urls=http://0.0.0.0:2381
{{- if include "kvorum.clientSecret" . }}
- --cert-file=/tls/client/tls.crt
- --key-file=/tls/client/tls.key
{{- if .Values.tls.clientCertificates }}
- --trusted-ca-file=/tls/client/ca.crt
- --client-cert-auth
{{- end }}
{{- end }}
{{- if include "kvorum.peerSecret" . }}
- --peer-cert-file=/tls/peer/tls.crt
- --peer-key-file=/tls/peer/tls.key
- --peer-trusted-ca-file=/tls/peer/ca.crt
- --peer-client-cert-auth
{{- /*
By default a peer's certificate must match the reverse DNS name of its address. For a pod that name depends on the cluster domain
and on which Service the DNS server picks. All members share one certificate, so require that it is valid for the first member
instead. A rule of the operator replaces this one.
*/}}
{{- if not (contains "peer-cert-allowed-" (toString .Values.arguments)) }}
- --peer-cert-allowed-hostname={{ include "kvorum.name" . }}-0.{{ include "kvorum.domain" . }}
{{- end }}
- --peer-skip-client-san-verification=true
{{- end }}
{{- $compaction := .Values.autoCompaction | default dict }}
{{- with $compaction.retention }}
- --auto-compaction-mode={{ $compaction.mode | default "periodic" }}
- {{ printf "--auto-compaction-retention=%s" (include "kvorum.text" .) | quote }}
{{- end }}
{{- $reclaim := .Values.autoReclaim | default dict }}
{{- if $reclaim.enabled }}
- --auto-reclaim=true
{{- with $reclaim.retention }}
- --auto-reclaim-retention={{ . }}
{{- end }}
{{- end }}
{{- if (.Values.archive | default dict).url }}
{{ include "kvorum.archive.arguments" .Values.archive }}
{{- end }}
{{- range .Values.arguments | default list }}
- {{ include "kvorum.quoted" . }}
{{- end }}
{{- end }}

{{- /* Kubernetes expands this variable in the flag --initial-cluster-state. */ -}}
{{- define "kvorum.member.clusterState" -}}
- name: INITIAL_CLUSTER_STATE
  valueFrom:
    configMapKeyRef: {name: {{ include "kvorum.name" . }}-members, key: initial-cluster-state}
{{- end }}

{{- define "kvorum.member.environment" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- if (.Values.auth | default dict).rootPasswordSecret }}
# An older image ignores this variable, and relies on the job enable-auth
- {name: KVORUM_AUTH_ROOT_PASSWORD_FILE, value: /keys/root/password}
{{- end }}
{{- with .Values.javaOptions }}
- name: KVORUM_JAVA_OPTS
  value: {{ . | quote }}
{{- end }}
{{- with .Values.garbageCollector }}
- {name: KVORUM_COLLECTOR, value: {{ . | quote }}}
{{- end }}
{{- range .Values.extraEnv | default list }}
- name: {{ .name | quote }}
  {{- if .valueFrom }}
  valueFrom:
    {{- toYaml .valueFrom | nindent 4 }}
  {{- else }}
  value: {{ include "kvorum.quoted" .value }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "kvorum.member.mounts" -}}
- {name: data, mountPath: /var/lib/kvorum}
- {name: temporary, mountPath: /tmp}
{{- if include "kvorum.clientSecret" . }}
- {name: client-tls, mountPath: /tls/client, readOnly: true}
{{- end }}
{{- if include "kvorum.peerSecret" . }}
- {name: peer-tls, mountPath: /tls/peer, readOnly: true}
{{- end }}
{{- if (.Values.auth | default dict).rootPasswordSecret }}
- {name: kvorum-root-password, mountPath: /keys/root, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "kvorum.member.volumes" -}}
{{- $archive := .Values.archive | default dict -}}
- name: temporary
  emptyDir: {}
{{- with include "kvorum.clientSecret" . }}
- name: client-tls
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- with include "kvorum.peerSecret" . }}
- name: peer-tls
  secret: {secretName: {{ quote . }}, defaultMode: 0440}
{{- end }}
{{- with $archive.claimName }}
- name: archive
  persistentVolumeClaim: {claimName: {{ include "kvorum.quoted" . }}}
{{- end }}
{{- if $archive.keySecret }}
- name: archive-key
  {{ include "kvorum.archive.keyVolume" $archive }}
{{- end }}
{{- with (.Values.auth | default dict).rootPasswordSecret }}
- name: kvorum-root-password
  secret: {secretName: {{ include "kvorum.quoted" . }}, items: [{key: password, path: password}], defaultMode: 0440}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}
