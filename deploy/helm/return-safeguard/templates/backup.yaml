{{- if .Values.backup.enabled }}
{{- $name := printf "%s-backup" .Release.Name }}
{{- $labels := include "safeguard.labels" (list . "backup") }}
{{- $claims := dict }}
{{- range $kind := list "data" "keys" }}
{{- $storage := get $.Values.backup $kind }}
{{- $_ := set $claims $kind ($storage.claim | default (printf "%s-%s" $name $kind)) }}
{{- if not $storage.claim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ get $claims $kind }}
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: {{ quote $storage.size }} }
{{- end }}
{{- end }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  suspend: {{ .Values.stopped }} # a backup would block the migration
  jobTemplate:
    spec:
      backoffLimit: 3
      activeDeadlineSeconds: 43200 # a job that hangs must not prevent the next
      template:
        metadata:
          labels: {{- $labels | nindent 12 }}
        spec:
          {{- include "safeguard.pod" . | nindent 10 }}
          restartPolicy: Never
          {{- if and .Values.evidence.claim (eq (int .Values.services.intake.replicas) 1) (not .Values.stopped) }}
          # The evidence claim may attach to one node only.
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels: {{- include "safeguard.labels" (list . "intake") | nindent 22 }}
          {{- end }}
          containers:
            - name: backup
              {{- include "safeguard.container" . | nindent 14 }}
              args:
                - deploy/local/return-safeguard.mjs
                - container
                - backup
                - /backups
                - --keys-to=/key-backups
                - --keep-data={{ int .Values.backup.data.keepDays }}
                - --keep-keys={{ int .Values.backup.keys.keepDays }}
              envFrom:
                - secretRef: { name: {{ $name }}-env }
              env:
                - { name: BACKUP_KEY_FILE, value: /keys/backup.key }
                - { name: INTAKE_PERSON_KEY_FILE, value: /keys/intake-person.key }
                - { name: GATEWAY_SESSION_KEY_FILE, value: /keys/gateway-session.key }
                - { name: ISSUER_KEY_FILE, value: /keys/issuer.key }
                - { name: AUDIT_KEYS, value: /keys }
                - { name: INTAKE_FILES_FOLDER, value: /files }
                - { name: INTAKE_FILES_S3_URL, value: {{ quote .Values.evidence.bucketUrl }} }
                {{- if .Values.caConfigMap }}
                - { name: NODE_EXTRA_CA_CERTS, value: /ca/ca.crt }
                {{- end }}
              resources: {{ toJson .Values.resources }}
              volumeMounts:
                {{- include "safeguard.mounts" . | nindent 16 }}
                - { name: keys, mountPath: /keys, readOnly: true }
                - { name: backups, mountPath: /backups }
                - { name: key-backups, mountPath: /key-backups }
                {{- if .Values.evidence.claim }}
                - { name: files, mountPath: /files, readOnly: true }
                {{- end }}
          volumes:
            {{- include "safeguard.volumes" . | nindent 12 }}
            - name: keys
              secret: { secretName: {{ $name }}-keys, defaultMode: 0440 }
            - name: backups
              persistentVolumeClaim: { claimName: {{ get $claims "data" | quote }} }
            - name: key-backups
              persistentVolumeClaim: { claimName: {{ get $claims "keys" | quote }} }
            {{- with .Values.evidence.claim }}
            - name: files
              persistentVolumeClaim: { claimName: {{ quote . }} }
            {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- $labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress: {{- include "safeguard.egress" . | nindent 4 }}
{{- end }}
{{- end }}
