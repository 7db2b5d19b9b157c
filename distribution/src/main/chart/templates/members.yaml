{{- if and .Values.tls.clientCertificates (ne (toString .Values.tls.clientCertificates) "false") (not .Values.tls.secret) }}
{{- fail "tls.clientCertificates requires tls.secret: without it the members would serve plain HTTP to any client" }}
{{- end }}
{{- $archive := .Values.archive | default dict }}
{{- $source := .Values.restore.archive | default dict }}
{{- include "kvorum.archive.check" (list "archive" $archive) }}
{{- include "kvorum.archive.check" (list "restore.archive" $source) }}
{{- if and $source.url .Values.restore.volume }}
{{- fail "set either restore.volume or restore.archive.url, not both" }}
{{- end }}
{{- if and $source.url (not (int64 $source.revision)) }}
{{- fail "restore.archive.revision is required, so that all members restore the same state; 'kvorumutl archive list' shows the revisions" }}
{{- end }}
{{- /* A pod that lists the same claim in two volumes may never start. */}}
{{- $sharesClaim := eq (toString $source.claimName) (toString $archive.claimName) }}
{{- $guards := and (or .Values.restore.volume $source.url) (ne (toString .Values.initialClusterState) "existing") }}
{{- $restores := and $guards .Release.IsInstall }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "kvorum.name" . }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
spec:
  serviceName: {{ include "kvorum.name" . }}-members
  replicas: {{ .Values.replicas }}
  # A member becomes ready only with a quorum, so the pods must start in parallel
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kvorum.labels" . | nindent 8 }}
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ . | quote }}
      {{- end }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "kvorum.selector" . | nindent 14 }}
      {{- if $guards }}
      initContainers:
        - name: restore
          image: {{ include "kvorum.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - sh
            - -c
            {{- if $restores }}
            # This also runs when a pod has lost its volume, so all other members must first confirm that the member is new.
            # The snapshot is restored into a separate directory, so that an interrupted restore is not mistaken for data.
            - |
              [ -d /var/lib/kvorum/data ] && exit
              set -e
              snapshot=$1
              shift
              /opt/kvorum/bin/kvorum await-founders "$@" --data-dir=/var/lib/kvorum/restored
              rm -rf /var/lib/kvorum/restored
              {{- if $source.url }}
              rm -rf /var/lib/kvorum/replay
              mkdir /var/lib/kvorum/replay
              /opt/kvorum/bin/kvorumutl archive restore {{- include "kvorum.archive.source" $source }} --snapshot-file="$snapshot"
              {{- end }}
              /opt/kvorum/bin/kvorum restore "$snapshot" "$@" --data-dir=/var/lib/kvorum/restored
              {{- if $source.url }}
              rm -rf /var/lib/kvorum/replay
              {{- end }}
              mv /var/lib/kvorum/restored /var/lib/kvorum/data
            - restore
            {{- if $source.url }}
            # An archive is first replayed into a snapshot, so that "kvorum restore" applies all of the member's flags.
            - /var/lib/kvorum/replay/snapshot.db
            {{- else }}
            - /restore/{{ .Values.restore.file }}
            {{- end }}
            {{- include "kvorum.arguments" . | nindent 12 }}
            {{- else }}
            # Starting empty would hide that the snapshot was not restored.
            - |
              [ -d /var/lib/kvorum/data ] && exit
              echo "This member has no data, and {{ if $source.url }}restore.archive{{ else }}restore.volume{{ end }} applies only to helm install." >&2
              echo "To join the running cluster, run kvorumctl member add and set initialClusterState=existing." >&2
              echo "To restore the {{ if $source.url }}archive{{ else }}snapshot{{ end }}, uninstall the release, delete its volume claims and install it again." >&2
              exit 1
            {{- end }}
          env:
            {{- include "kvorum.environment" . | nindent 12 }}
            {{- if and $restores $source.url }}
            # Otherwise the replay would get only a quarter of the memory limit
            - {name: KVORUMUTL_JAVA_OPTS, value: {{ printf "-XX:MaxRAMPercentage=50 %v" (.Values.javaOptions | default "") | trim | quote }}}
            {{- end }}
          {{- if and $restores $source.credentialsSecret }}
          envFrom:
            - secretRef: {name: {{ $source.credentialsSecret | quote }}}
          {{- end }}
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kvorum.confined" . | nindent 12 }}
          volumeMounts:
            {{- include "kvorum.mounts" . | nindent 12 }}
            {{- if and $restores .Values.restore.volume }}
            - {name: restore, mountPath: /restore, readOnly: true}
            {{- end }}
            {{- if and $restores $source.claimName }}
            - {name: {{ ternary "archive" "restore" $sharesClaim }}, mountPath: /archive, readOnly: true}
            {{- end }}
            {{- if and $restores $source.keySecret }}
            - {name: restore-key, mountPath: /keys/restore, readOnly: true}
            {{- end }}
      {{- end }}
      containers:
        - name: kvorum
          image: {{ include "kvorum.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            {{- include "kvorum.arguments" . | nindent 12 }}
          env:
            {{- include "kvorum.environment" . | nindent 12 }}
          {{- with $archive.credentialsSecret }}
          envFrom:
            - secretRef: {name: {{ . | quote }}}
          {{- end }}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          # Allows 30 minutes to reach a quorum and catch up with the leader
          startupProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 360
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
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "kvorum.confined" . | nindent 12 }}
          volumeMounts:
            {{- include "kvorum.mounts" . | nindent 12 }}
            {{- if $archive.claimName }}
            - {name: archive, mountPath: /archive}
            {{- end }}
            {{- if $archive.keySecret }}
            - {name: archive-key, mountPath: /keys/archive, readOnly: true}
            {{- end }}
      volumes:
        - name: temporary
          emptyDir: {}
        {{- with .Values.tls.secret }}
        - name: client-tls
          secret: {secretName: {{ . }}, defaultMode: 0440}
        {{- end }}
        {{- with .Values.tls.peerSecret }}
        - name: peer-tls
          secret: {secretName: {{ . }}, defaultMode: 0440}
        {{- end }}
        {{- with $archive.claimName }}
        - name: archive
          persistentVolumeClaim: {claimName: {{ . | quote }}}
        {{- end }}
        {{- if $archive.keySecret }}
        - name: archive-key
          {{ include "kvorum.archive.keyVolume" $archive }}
        {{- end }}
        {{- if and $restores .Values.restore.volume }}
        - name: restore
          {{- toYaml .Values.restore.volume | nindent 10 }}
        {{- end }}
        {{- if and $restores $source.claimName (not $sharesClaim) }}
        - name: restore
          persistentVolumeClaim: {claimName: {{ $source.claimName | quote }}, readOnly: true}
        {{- end }}
        {{- if and $restores $source.keySecret }}
        - name: restore-key
          {{ include "kvorum.archive.keyVolume" $source }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
