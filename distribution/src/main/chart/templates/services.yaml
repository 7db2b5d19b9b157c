# The endpoint for clients
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kvorum.name" . }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
  {{- with (.Values.service | default dict).annotations }}
  annotations:
    {{- include "kvorum.textMap" . | nindent 4 }}
  {{- end }}
spec:
  {{- with (.Values.service | default dict).type }}
  type: {{ . }}
  {{- end }}
  selector:
    {{- include "kvorum.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 2379, targetPort: client}
    {{- range .Values.extraPorts | default list }}
    - {name: {{ .name | quote }}, port: {{ .port }}, targetPort: {{ .name | quote }}}
    {{- end }}
---
# Gives each member a DNS name. Members must be able to resolve each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "kvorum.name" . }}-members
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
    app.kubernetes.io/component: members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "kvorum.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 2379, targetPort: client}
    - {name: peer, port: 2380, targetPort: peer}
    - {name: metrics, port: 2381, targetPort: metrics}
    {{- range .Values.extraPorts | default list }}
    - {name: {{ .name | quote }}, port: {{ .port }}, targetPort: {{ .name | quote }}}
    {{- end }}
