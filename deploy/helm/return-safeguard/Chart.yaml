apiVersion: v2
name: return-safeguard
description: Makes the human-rights safeguards in the return of trafficked persons enforceable.
type: application
version: 0.5.0
appVersion: 0.5.0
kubeVersion: '>=1.30.0-0'
annotations:
  licenses: EUPL-1.2
