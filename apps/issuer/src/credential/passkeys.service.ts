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
import { countPasskey, findPasskey, insertPasskey } from './credential.queries.js';

/** What a page hands to the browser: the question, and the name under which it answers. */
export interface PasskeyQuestion {
  readonly ceremony: string;
  readonly options: object;
}

const ALGORITHMS = [-8, -7, -257]; // EdDSA, ES256, RS256

/** Passkeys (WebAuthn, level 2). The device checks its person, by fingerprint, face or PIN: one passkey is two factors. */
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

  /** Browsers give no passkeys to hosts that are only a number. */
  get arePossible(): boolean {
    return isIP(this.host) === 0;
  }

  async askToRegister(accountId: string, name: string): Promise<PasskeyQuestion> {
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

  /** The new passkey, once its answer to our question holds; undefined for anything else. */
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

  async askToSignIn(): Promise<PasskeyQuestion> {
    const options = await generateAuthenticationOptions({ rpID: this.host, userVerification: 'required' });
    return { options, ceremony: await this.ceremonies.begin('sign-in', { challenge: options.challenge }) };
  }

  /** The account whose passkey answered our question; undefined for anything else. */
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
      return (await countPasskey(tx, id, counter, verified.authenticationInfo.newCounter)) ? passkey.accountId : undefined;
    });
  }

  /** The library throws about answers that are wrong; why they are is for the log, not for whoever sent them. */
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
 * We ask for no word of a device's maker, and drop one that comes, as browsers do. The library would check its certificates, and for that
 * call whatever address they name and read all that it answers.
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
