# Copy this file and replace its values. return-safeguard/values.yaml explains each one.
image:
  repository: registry.example.org/return-safeguard
  tag: 0.5.0-1

host: safeguard.example.org
issuerHost: accounts.safeguard.example.org
auditOrigin: safeguard.example.org/api/audit
mailFrom: safeguard@example.org
trustedProxies: [10.244.0.0/16]
networkIsEncrypted: false # set this to true once traffic between pods is encrypted

oidcIssuers:
  - issuer: https://sso.example.org/realms/ministry
    audience: safeguard
    organisations: [authority-north]
    claims:
      roleNames: { return-officer: officer, return-senior: senior-officer }
    signIn:
      id: ministry
      label: Ministry
      clientId: safeguard-gateway
      clientSecretFile: /keys/ministry.secret # gateway/ministry.secret in the key folder
  # Add entries for your operators, analysts and monitors.

authorityStates:
  authority-north: IT

evidence:
  claim: evidence

services:
  intake:
    settings:
      INTAKE_UNVERIFIED_NEEDS_SECOND_SIGNATURE: true

ingress:
  className: traefik
  tlsSecret: safeguard-tls

networkPolicy:
  ingressFrom:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: traefik }
  metricsFrom:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: monitoring }
