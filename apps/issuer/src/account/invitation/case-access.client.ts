import { Injectable, Logger } from '@nestjs/common';
import type { Role } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import { randomUUID } from 'node:crypto';
import { IssuerConfig } from '../../issuer.config.js';

const TIMEOUT_MS = 10_000;

/** The caller's token. Intake receives it and decides as if the caller had asked directly. */
export interface OnBehalfOf {
  readonly authorization: string;
}

export interface CaseAccess {
  /** The id of a return or of a referral. */
  readonly id: string;
  readonly isReferral: boolean;
  readonly userId: string;
  readonly role: Role;
}

/** The fields that are read from intake's responses. */
interface IntakeResponse {
  readonly isElsewhere?: unknown;
  readonly items?: readonly Pick<CaseAccess, 'userId' | 'role'>[];
  readonly fullRoles?: readonly string[];
  readonly isDraft?: boolean;
}

/** Asks intake, on behalf of the inviter, to grant or end access to a case. Intake decides and records that. */
@Injectable()
export class CaseAccessClient {
  private readonly logger = new Logger('CaseAccess');

  constructor(private readonly config: IssuerConfig) {}

  /**
   * Rejects whatever `grant` would reject, without changing anything. This runs first, because a mail sent before a rejection would be
   * neither counted nor recorded.
   */
  async check(access: CaseAccess, { authorization }: OnBehalfOf): Promise<void> {
    const { userId, role } = access;
    const { items = [], fullRoles = [], isDraft } = await this.ask(access, '', { headers: { authorization } });
    if (isDraft === true) throw new Problem('not-submitted', 409, 'This case is a draft. Submit it first.');
    if (fullRoles.includes(role) && !items.some((each) => each.userId === userId && each.role === role))
      throw new Problem(
        'too-many-let-in',
        409,
        'The case has the maximum number of people in this role. Revoke one person’s access first.',
      );
  }

  grant(access: CaseAccess, who: OnBehalfOf): Promise<void> {
    return this.write('', access, who);
  }

  /**
   * Ends access to a case. Throws `not-found` (404) if the caller cannot see the case, and `let-in-elsewhere` (409) if another case needs
   * the account. Access that has already ended counts as success.
   */
  async end(access: CaseAccess, who: OnBehalfOf): Promise<void> {
    // For a referral, intake rejects an officer's request, so that no officer can end the account of a referred person's lawyer.
    if (access.isReferral) return this.write('/end', access, who);
    const question = `/elsewhere?${new URLSearchParams({ userId: access.userId }).toString()}`;
    const { isElsewhere } = await this.ask(access, question, { headers: { authorization: who.authorization } });
    if (isElsewhere !== false)
      throw new Problem('let-in-elsewhere', 409, 'This user has access to another case. That access must end first.');
    try {
      await this.write('/end', access, who);
    } catch (error) {
      if (!(error instanceof Problem && error.status === 404)) throw error;
    }
  }

  /**
   * Uses a fresh idempotency key, because with a key that the caller knows, intake could replay an earlier response and do nothing. Both
   * writes are safe to repeat.
   */
  private async write(path: string, access: CaseAccess, who: OnBehalfOf): Promise<void> {
    const { userId, role } = access;
    await this.ask(access, path, {
      method: 'POST',
      headers: { authorization: who.authorization, 'idempotency-key': randomUUID(), 'content-type': 'application/json' },
      body: JSON.stringify({ userId, role }),
    });
  }

  private async ask({ id, isReferral }: CaseAccess, path: string, request: RequestInit): Promise<IntakeResponse> {
    const list = isReferral ? `/api/referrals/${id}/invitations` : `/api/returns/${id}/access`;
    let response: Response;
    try {
      response = await fetch(new URL(`${list}${path}`, this.config.ISSUER_INTAKE_URL), {
        ...request,
        redirect: 'error',
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
    } catch (cause) {
      this.logger.warn({ err: cause }, 'intake does not answer');
      throw unavailableProblem();
    }
    if (!response.ok) throw await refusalOf(response);
    return (await response.json()) as IntakeResponse;
  }
}

const unavailableProblem = (): Problem =>
  new Problem('service-unavailable', 503, 'The case is temporarily unavailable, and nothing was changed. Try again later.');

/** Forwards intake's problem response, which names the rule that was broken. */
async function refusalOf(response: Response): Promise<Problem> {
  const { type, detail, ...members } = (await response.json().catch(() => ({}))) as { type?: unknown; detail?: unknown };
  if (response.status >= 500 || typeof type !== 'string' || typeof detail !== 'string') return unavailableProblem();
  return new Problem(type.replace('/problems/', ''), response.status, detail, members);
}
