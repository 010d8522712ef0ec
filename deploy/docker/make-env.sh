#!/bin/sh
# Writes .env beside docker-compose.yml, with a random password for every role. An existing file only gets the broker passwords
# that it lacks, because the databases hold the others.
set -eu
cd "$(dirname "$0")/../.."
file=${1:-.env}
secret() { od -An -N24 -tx1 /dev/urandom | tr -d ' \n'; }
add_broker_passwords() {
  for service in INTAKE COUNTRY_RISK REINTEGRATION_PARTNER NOTIFICATION GATEWAY; do
    grep -q "^BROKER_${service}_PASSWORD=" "$1" || printf '\nBROKER_%s_PASSWORD=%s\n' "$service" "$(secret)" >>"$1"
  done
}
if [ -e "$file" ]; then
  add_broker_passwords "$file"
  echo "$file exists already. Its settings are kept, and missing broker passwords were added."
  exit 0
fi
umask 077
{
  echo "# Made by deploy/docker/make-env.sh. Keep it: the databases know these passwords."
  for name in POSTGRES BROKER \
    INTAKE_OWNER INTAKE_ACTS INTAKE_PROJECTIONS INTAKE_WORKER INTAKE_KEYS_OWNER INTAKE_KEYS_APP COUNTRY_RISK_OWNER COUNTRY_RISK_APP \
    REINTEGRATION_PARTNER_OWNER REINTEGRATION_PARTNER_APP NOTIFICATION_OWNER NOTIFICATION_APP \
    GATEWAY_OWNER GATEWAY_APP ISSUER_OWNER ISSUER_APP; do
    echo "${name}_PASSWORD=$(secret)"
  done
  echo "NOTIFICATION_KEYS=$(secret)"
  echo
  echo "# Demonstration: the issuer signs anybody in as any invented user, invented partners and indicators, and a mail host that keeps every message. For real use name"
  echo "# your issuers and your mail host, empty COMPOSE_PROFILES, and set DEMONSTRATION=false before the first start."
  echo "COMPOSE_PROFILES=demo"
  echo "DEMONSTRATION=true"
  echo "ISSUER_URL=http://issuer.localhost:8085"
  echo "# The same as signIn.id of that issuer in OIDC_ISSUERS."
  echo "ISSUER_SIGN_IN_ID=demonstration"
  echo "ISSUER_CLIENT_SECRET_FILE=/issuer/gateway-client.secret"
  echo "OIDC_ISSUERS='[{\"issuer\":\"http://issuer.localhost:8085\",\"audience\":\"safeguard\",\"jwksUri\":\"http://issuer:8085/jwks\",\"signIn\":{\"id\":\"demonstration\",\"label\":\"Demonstration\",\"clientId\":\"safeguard-gateway\",\"clientSecretFile\":\"/session-keys/gateway-client.secret\"}}]'"
  echo "GATEWAY_PUBLIC_URL=http://localhost:8080"
  echo "NOTIFICATION_SMTP_URL=smtp://mail:8025?requireTLS=false"
  echo "NOTIFICATION_MAIL_FROM=return-safeguard@localhost.localdomain"
  echo
  echo "# The State of each authority. Without it, no national or EU rules apply to its returns."
  echo "# COUNTRY_RISK_AUTHORITY_STATES='{\"ministry\":\"IT\"}'"
  echo
  echo "# The daily backup stays on this disk unless you name two folders elsewhere. User 1000 must be able to write to them."
  echo "# BACKUP_FOLDER=/mnt/backups"
  echo "# BACKUP_KEYS_FOLDER=/mnt/key-backups"
} >"$file.new"
add_broker_passwords "$file.new"
mv "$file.new" "$file"
echo "$file written."
