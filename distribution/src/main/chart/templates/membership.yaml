{{- if not (include "kvorum.journal" .) }}
{{- $name := include "kvorum.name" . }}
{{- $members := list }}
{{- $urls := list }}
{{- range $number := until (int .Values.replicas) }}
{{- $url := printf "%s://%s-%d.%s:2380" (include "kvorum.peerScheme" $) $name $number (include "kvorum.domain" $) }}
{{- $members = append $members (printf "%s-%d=%s" $name $number $url) }}
{{- $urls = append $urls $url }}
{{- end }}
# Read when a container starts. It is not part of the pod template, so that scaling restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-members
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
data:
  initial-cluster: {{ join "," $members | quote }}
  peer-urls: {{ join "," $urls | quote }}
{{- /*
A random secret stays the same only if "lookup" can read it back. Without an API server, as in "helm template", a lookup returns nothing
instead of a list, and no Secret is rendered.
*/}}
{{- if and (include "kvorum.automatic" .) (not .Values.joinSecret) (not (include "kvorum.peerSecret" .)) (lookup "v1" "Service" .Release.Namespace "") }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-join
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
data:
  secret: {{ lookup "v1" "Secret" .Release.Namespace (printf "%s-join" $name) | dig "data" "secret" (randAlphaNum 40 | b64enc) | quote }}
{{- end }}
{{- end }}
