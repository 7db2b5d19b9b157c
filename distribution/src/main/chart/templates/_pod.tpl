{{- /* The part of a pod's specification that members and jobs share. */ -}}
{{- define "kvorum.pod" -}}
automountServiceAccountToken: false
# The variables for a Service named kvorum would look like settings
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- $ids := .Values.runAs | default dict }}
  {{- range list (list "runAsUser" $ids.user) (list "runAsGroup" $ids.group) (list "fsGroup" $ids.fsGroup) }}
  {{- $id := kindIs "invalid" (index . 1) | ternary "10001" (include "kvorum.text" (index . 1)) }}
  {{- if $id }}
  {{ first . }}: {{ $id }}
  {{- end }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.serviceAccountName }}
serviceAccountName: {{ include "kvorum.quoted" . }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ include "kvorum.quoted" . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- include "kvorum.textMap" . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* The part of a container's specification that all containers share. */ -}}
{{- define "kvorum.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (include "kvorum.text" (.Values.image.tag | default .Chart.AppVersion)) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: ["ALL"]
{{- end }}

{{- /* Takes the root context and the names of the scripts to run, which use kvorumctl. Mounts are left to the caller. */ -}}
{{- define "kvorum.admin.container" -}}
{{- $root := first . }}
{{- include "kvorum.container" $root }}
command:
  - sh
  - -c
  - |
    {{- $root.Files.Get "scripts/client.sh" | nindent 4 }}
    {{- range last . }}
    {{- $root.Files.Get (printf "scripts/%s.sh" .) | trim | nindent 4 }}
    {{- end }}
env:
  - {name: ETCDCTL_ENDPOINTS, value: {{ include "kvorum.endpoint" $root | quote }}}
  {{- if $root.Values.tls.clientCertificates }}
  - {name: ETCDCTL_CERT, value: /tls/admin/tls.crt}
  - {name: ETCDCTL_KEY, value: /tls/admin/tls.key}
  {{- end }}
  {{- with ($root.Values.auth | default dict).rootPasswordSecret }}
  - name: ROOT_PASSWORD
    valueFrom:
      secretKeyRef: {name: {{ include "kvorum.quoted" . }}, key: password, optional: true}
  {{- end }}
{{- end }}

{{- /* Optional, because a hook can run before the Secret is created. */ -}}
{{- define "kvorum.admin.volume" -}}
- name: admin-tls
  secret: {secretName: {{ include "kvorum.quoted" (.Values.tls.adminSecret | default (include "kvorum.clientSecret" .)) }}, defaultMode: 0440, optional: true}
{{- end }}
