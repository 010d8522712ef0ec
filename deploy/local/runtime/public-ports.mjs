/**
 * The ports that users see. An account's id contains the issuer's address, so with another issuer port every demonstration user
 * would be a new account without cases. The data folder therefore remembers the ports of its first start.
 */
import { readFileSync } from 'node:fs';
import { replaceFile } from './atomic-file.mjs';
import { claimPort, claimThisPort } from './ports.mjs';
import { PORTS } from './services.mjs';

export class PortRefused extends Error {}

/** A proxy or a public address depends on these settings, so no other port may be taken in their place. */
const SETTINGS = { gateway: 'SAFEGUARD_GATEWAY_PORT', issuer: 'SAFEGUARD_ISSUER_PORT' };

const isPort = (port) => Number.isInteger(port) && port >= 1 && port <= 65_535;

/** A missing or damaged file counts as a first start. */
function rememberedPorts({ portsFile }) {
  try {
    return Object.fromEntries(Object.entries(JSON.parse(readFileSync(portsFile, 'utf8'))).filter(([, port]) => isPort(port)));
  } catch {
    return {};
  }
}

async function claimConfiguredPorts(env) {
  const ports = {};
  for (const [name, setting] of Object.entries(SETTINGS)) {
    if (!env[setting]) continue;
    const port = Number(env[setting]);
    if (!isPort(port)) throw new PortRefused(`${setting} must be a port number.`);
    if (Object.values(ports).includes(port)) throw new PortRefused(`The gateway and the issuer need different ports. Change ${setting}.`);
    ports[name] = await claimThisPort(port).catch(() => {
      throw new PortRefused(`Port ${port}, which ${setting} gives the ${name}, is in use. Stop the program that listens on it.`);
    });
  }
  return ports;
}

/** Claims the gateway's and the issuer's port. If a remembered port is in use, another one serves for this run only. */
export async function claimPublicPorts(layout, env, warn) {
  const remembered = rememberedPorts(layout);
  const configured = await claimConfiguredPorts(env);
  const ports = { ...configured };
  for (const name of Object.keys(SETTINGS)) ports[name] ??= await claimPort(remembered[name] ?? PORTS[name]);
  const usual = { ...ports, ...remembered, ...configured };
  replaceFile(layout.portsFile, JSON.stringify(usual));
  if (ports.issuer !== usual.issuer && !env.ISSUER_URL)
    warn(
      `The issuer's usual port ${usual.issuer} is in use, so users sign in as new accounts and do not see their cases as their own. ` +
        'Stop the program that listens on that port, then start again.',
    );
  return ports;
}
