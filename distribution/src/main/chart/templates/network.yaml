{{- $policy := .Values.networkPolicy | default dict }}
{{- if $policy.enabled }}
{{- $namespace := list (dict "podSelector" dict) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kvorum.name" . }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2379}, {port: 2380}]
      from:
        - podSelector:
            matchLabels:
              {{- include "kvorum.selector" . | nindent 14 }}
    - ports: [{port: 2379}]
      from:
        - podSelector:
            matchLabels:
              {{- include "kvorum.jobSelector" . | nindent 14 }}
        {{- $policy.clients | default $namespace | toYaml | nindent 8 }}
    {{- range .Values.extraPorts | default list }}
    - ports: [{port: {{ .port }}}]
      from:
        {{- $policy.clients | default $namespace | toYaml | nindent 8 }}
    {{- end }}
    - ports: [{port: 2381}]
      from:
        {{- $policy.metrics | default $namespace | toYaml | nindent 8 }}
{{- end }}
