{{- define "kvorum.name" -}}
{{- if contains .Chart.Name .Release.Name }}{{ .Release.Name | trunc 40 | trimSuffix "-" }}{{ else }}{{ printf "%s-%s" .Release.Name .Chart.Name | trunc 40 | trimSuffix "-" }}{{ end }}
{{- end }}

{{- define "kvorum.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "kvorum.labels" -}}
{{ include "kvorum.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "kvorum.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- define "kvorum.clientScheme" -}}
{{ if .Values.tls.secret }}https{{ else }}http{{ end }}
{{- end }}

{{- define "kvorum.peerScheme" -}}
{{ if .Values.tls.peerSecret }}https{{ else }}http{{ end }}
{{- end }}

{{- /* The flags of a member, also used for its restore. Kubernetes substitutes $(POD_NAME). */ -}}
{{- define "kvorum.arguments" -}}
{{- $name := include "kvorum.name" . }}
{{- $client := include "kvorum.clientScheme" . }}
{{- $scheme := include "kvorum.peerScheme" . }}
{{- $domain := printf "%s-members.%s.svc" $name .Release.Namespace }}
{{- $members := list }}
{{- range $number := until (int .Values.replicas) }}
{{- $members = append $members (printf "%s-%d=%s://%s-%d.%s:2380" $name $number $scheme $name $number $domain) }}
{{- end -}}
- --name=$(POD_NAME)
- --initial-cluster={{ join "," $members }}
- --initial-cluster-token={{ .Release.Namespace }}-{{ .Release.Name }}
- --initial-advertise-peer-urls={{ $scheme }}://$(POD_NAME).{{ $domain }}:2380
- --initial-cluster-state={{ .Values.initialClusterState }}
- --data-dir=/var/lib/kvorum/data
- --listen-peer-urls={{ $scheme }}://0.0.0.0:2380
- --listen-client-urls={{ $client }}://0.0.0.0:2379
- --advertise-client-urls={{ $client }}://$(POD_NAME).{{ $domain }}:2379
- --listen-metrics-urls=http://0.0.0.0:2381
{{- if .Values.tls.secret }}
- --cert-file=/tls/client/tls.crt
- --key-file=/tls/client/tls.key
{{- if .Values.tls.clientCertificates }}
- --trusted-ca-file=/tls/client/ca.crt
- --client-cert-auth
{{- end }}
{{- end }}
{{- if .Values.tls.peerSecret }}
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
- --peer-cert-allowed-hostname={{ $name }}-0.{{ $domain }}
{{- end }}
- --peer-skip-client-san-verification=true
{{- end }}
{{- if (.Values.archive | default dict).url }}
{{ include "kvorum.archive.arguments" .Values.archive }}
{{- end }}
{{- with .Values.arguments }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "kvorum.mounts" -}}
- {name: data, mountPath: /var/lib/kvorum}
- {name: temporary, mountPath: /tmp}
{{- if .Values.tls.secret }}
- {name: client-tls, mountPath: /tls/client, readOnly: true}
{{- end }}
{{- if .Values.tls.peerSecret }}
- {name: peer-tls, mountPath: /tls/peer, readOnly: true}
{{- end }}
{{- end }}

{{- define "kvorum.confined" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: ["ALL"]
{{- end }}

{{- define "kvorum.environment" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
{{- with .Values.javaOptions }}
- name: KVORUM_JAVA_OPTS
  value: {{ . | quote }}
{{- end }}
{{- end }}
