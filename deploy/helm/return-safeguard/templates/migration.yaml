{{- /* Migrations lock tables, so the job runs only while no service does: at installation, and at the start after `stopped`. */}}
{{- if not (or .Values.stopped (include "safeguard.runningImages" . | fromJsonArray)) }}
{{- $labels := include "safeguard.labels" (list . "migration") }}
{{- $hasKeyFile := not (include "safeguard.transit" .) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migration
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  backoffLimit: 2
  activeDeadlineSeconds: {{ int .Values.migration.timeoutSeconds }}
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
    spec:
      {{- include "safeguard.pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migration
          {{- include "safeguard.container" . | nindent 10 }}
          args: [deploy/local/provision.mjs]
          envFrom:
            - secretRef: { name: {{ .Release.Name }}-migration-env }
          env:
            {{- if $hasKeyFile }}
            - { name: INTAKE_PERSON_KEY_FILE, value: /keys/intake-person.key }
            {{- end }}
            {{- if .Values.caConfigMap }}
            - { name: NODE_EXTRA_CA_CERTS, value: /ca/ca.crt }
            {{- end }}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            {{- include "safeguard.mounts" . | nindent 12 }}
            {{- if $hasKeyFile }}
            - { name: keys, mountPath: /keys, readOnly: true }
            {{- end }}
      volumes:
        {{- include "safeguard.volumes" . | nindent 8 }}
        {{- if $hasKeyFile }}
        # The job refuses a key that does not open the key store, before it changes anything.
        - name: keys
          secret:
            secretName: {{ .Release.Name }}-intake-keys
            defaultMode: 0440
            items: [{ key: intake-person.key, path: intake-person.key }]
        {{- end }}
{{- if .Values.networkPolicy.enabled }}
---
# A hook too, because the job runs before the release's other resources exist.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-migration
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  podSelector:
    matchLabels: {{- $labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress: {{- include "safeguard.egress" . | nindent 4 }}
    - ports: [{ port: 15671 }, { port: 15672 }] # RabbitMQ's management API, for the services' accounts
{{- end }}
{{- end }}
