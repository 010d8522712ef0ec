# One image for every service; the command selects which one runs. docker-compose.yml builds and starts it.
FROM node:26.15.1-bookworm-slim AS build
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --include=dev --no-audit --no-fund
COPY .swcrc tsconfig.json ./
COPY deploy/local deploy/local
COPY docs/openapi.json docs/
COPY libs libs
COPY apps apps
RUN node deploy/local/install.mjs

# Without development tools.
FROM node:26.15.1-bookworm-slim AS dependencies
WORKDIR /app
COPY package.json package-lock.json .npmrc ./
RUN npm ci --omit=dev --omit=optional --ignore-scripts --no-audit --no-fund

FROM node:26.15.1-bookworm-slim
LABEL org.opencontainers.image.version="0.5.0"
ENV NODE_ENV=production TZ=UTC HOST=0.0.0.0 MALLOC_ARENA_MAX=2 MALLOC_TRIM_THRESHOLD_=131072 NODE_OPTIONS="--max-old-space-size=256 --max-semi-space-size=8"
WORKDIR /app
# For backups. Each server version needs its own pg_dump, because it may be unable to restore a newer one's dump.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates postgresql-common && /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y && apt-get install -y --no-install-recommends '^postgresql-client-(1[5-9]|[2-9][0-9])$' && rm -rf /var/lib/apt/lists/*
# Volumes mounted here inherit this owner. The root file system is read-only.
RUN mkdir /audit-key && install -d -o 1000 -g 1000 -m 700 /keys /session-keys /audit-keys /mail /issuer /files /backups /key-backups /backup-key /backup-status /audit-key/country-risk /audit-key/reintegration-partner /audit-key/notification /audit-key/intake /audit-key/issuer
COPY --from=dependencies /app/node_modules node_modules
COPY --from=build /app/dist dist
COPY package.json LICENSE ./
COPY deploy/local deploy/local
COPY deploy/docker/healthcheck.mjs deploy/docker/keys.mjs deploy/docker/provision.mjs deploy/docker/
# COPY keeps the modes of the clone: made under umask 027 or 077, only root could read it.
RUN chmod -R a+rX package.json LICENSE deploy dist
USER 1000:1000
HEALTHCHECK --interval=10s --timeout=10s --start-period=180s --retries=3 CMD ["node", "deploy/docker/healthcheck.mjs"]
ENTRYPOINT ["node"]
CMD ["dist/apps/gateway/src/main.js"]
