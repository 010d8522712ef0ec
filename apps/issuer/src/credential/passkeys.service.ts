import { Injectable, Logger } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import {
  generateAuthenticationOptions,
  generateRegistrationOptions,
  verifyAuthenticationResponse,
  verifyRegistrationResponse,
} from '@simplewebauthn/server';
import type { AuthenticationResponseJSON, RegistrationResponseJSON, WebAuthnCredential } from '@simplewebauthn/server';
import { decodeAttestationObject, isoBase64URL, isoCBOR } from '@simplewebauthn/server/helpers';
import { isIP } from 'node:net';
import { IssuerConfig } from '../issuer.config.js';
import { Ceremonies } from './ceremonies.service.js';
import { advancePasskeyCounter, findPasskey, insertPasskey } from './credential.queries.js';

/** The WebAuthn options that a page passes to the browser, and the ceremony that the browser's response must name. */
export interface PasskeyChallenge {
  readonly ceremony: string;
  readonly options: object;
}

const ALGORITHMS = [-8, -7, -257]; // EdDSA, ES256, RS256

/** Passkeys (WebAuthn, level 2). The device verifies its user by fingerprint, face or PIN, so one passkey counts as two factors. */
@Injectable()
export class Passkeys {
  private readonly logger = new Logger('Passkeys');
  private readonly host: string;
  private readonly origin: string;

  constructor(
    private readonly ceremonies: Ceremonies,
    private readonly transactions: Transactions,
    private readonly clock: Clock,
    config: IssuerConfig,
  ) {
    const { hostname, origin } = new URL(config.ISSUER_URL);
    [this.host, this.origin] = [hostname, origin];
  }

  /** Browsers do not support passkeys on a host that is an IP address. */
  get arePossible(): boolean {
    return isIP(this.host) === 0;
  }

  async askToRegister(accountId: string, name: string): Promise<PasskeyChallenge> {
    const options = await generateRegistrationOptions({
      rpName: 'Return Safeguard',
      rpID: this.host,
      userName: name,
      userID: new Uint8Array(Buffer.from(accountId)),
      attestationType: 'none',
      authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
      supportedAlgorithmIDs: ALGORITHMS,
    });
    return { options, ceremony: await this.ceremonies.begin(`register:${accountId}`, { challenge: options.challenge }) };
  }

  /** Returns the new passkey if its response to the challenge is valid, or undefined. */
  async registered(accountId: string, ceremony: string, answer: string): Promise<WebAuthnCredential | undefined> {
    const question = (await this.ceremonies.take(`register:${accountId}`, ceremony)) as { readonly challenge: string } | undefined;
    const response = parsed(answer);
    if (question === undefined || response === undefined) return undefined;
    const verified = await this.attempt(() =>
      verifyRegistrationResponse({
        response: withoutAttestation(response as RegistrationResponseJSON),
        expectedChallenge: question.challenge,
        expectedOrigin: this.origin,
        expectedRPID: this.host,
        requireUserVerification: true,
        supportedAlgorithmIDs: ALGORITHMS,
      }),
    );
    return verified?.verified === true ? verified.registrationInfo.credential : undefined;
  }

  async add(tx: Tx, accountId: string, { id, publicKey, counter }: WebAuthnCredential): Promise<void> {
    await insertPasskey(tx, { credentialId: id, accountId, publicKey: Buffer.from(publicKey), counter }, this.clock.now());
  }

  async askToSignIn(): Promise<PasskeyChallenge> {
    const options = await generateAuthenticationOptions({ rpID: this.host, userVerification: 'required' });
    return { options, ceremony: await this.ceremonies.begin('sign-in', { challenge: options.challenge }) };
  }

  /** Returns the account whose passkey answered the challenge, or undefined. */
  async verify(ceremony: string, answer: string): Promise<string | undefined> {
    const question = (await this.ceremonies.take('sign-in', ceremony)) as { readonly challenge: string } | undefined;
    const response = parsed(answer) as AuthenticationResponseJSON | undefined;
    if (question === undefined || typeof response?.id !== 'string') return undefined;
    return this.transactions.run(SYSTEM, async (tx) => {
      const passkey = await findPasskey(tx, response.id);
      if (passkey === undefined) return undefined;
      const { credentialId: id, publicKey, counter } = passkey;
      const verified = await this.attempt(() =>
        verifyAuthenticationResponse({
          response,
          expectedChallenge: question.challenge,
          expectedOrigin: this.origin,
          expectedRPID: this.host,
          requireUserVerification: true,
          credential: { id, publicKey: new Uint8Array(publicKey), counter },
        }),
      );
      if (verified?.verified !== true) return undefined;
      return (await advancePasskeyCounter(tx, id, counter, verified.authenticationInfo.newCounter)) ? passkey.accountId : undefined;
    });
  }

  /**
   * Returns undefined if verification throws, which the library does for invalid responses. The reason is logged, but not revealed to the
   * sender.
   */
  private async attempt<T>(verify: () => Promise<T>): Promise<T | undefined> {
    try {
      return await verify();
    } catch (error) {
      this.logger.warn({ err: error }, 'a passkey was not accepted');
      return undefined;
    }
  }
}

/**
 * Removes any attestation, as browsers do when none is requested. Otherwise the library would verify its certificates, and fetch any URL in
 * them without a size limit.
 */
function withoutAttestation(answer: RegistrationResponseJSON): RegistrationResponseJSON {
  const authData = decodeAttestationObject(isoBase64URL.toBuffer(answer.response.attestationObject)).get('authData');
  const none = new Map<string, string | Uint8Array | Map<string, string>>([
    ['fmt', 'none'],
    ['attStmt', new Map()],
    ['authData', authData],
  ]);
  return { ...answer, response: { ...answer.response, attestationObject: isoBase64URL.fromBuffer(isoCBOR.encode(none)) } };
}

function parsed(answer: string): unknown {
  try {
    const value: unknown = JSON.parse(answer);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
