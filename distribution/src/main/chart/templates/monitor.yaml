{{- if .Values.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "kvorum.name" . }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
    {{- with .Values.monitoring.labels }}
    {{- include "kvorum.textMap" . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    - port: metrics
{{- end }}
