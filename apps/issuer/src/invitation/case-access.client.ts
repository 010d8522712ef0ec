import { Injectable, Logger } from '@nestjs/common';
import type { Role } from '@safeguard/contracts';
import { Problem } from '@safeguard/platform';
import { randomUUID } from 'node:crypto';
import { IssuerConfig } from '../issuer.config.js';

const TIMEOUT_MS = 10_000;

/** Whose request it is: intake sees the same token, and decides as if they had asked it themselves. */
export interface OnBehalfOf {
  readonly authorization: string;
}

export interface CaseAccess {
  /** Of a return, or of a referral. */
  readonly id: string;
  readonly isReferral: boolean;
  readonly userId: string;
  readonly role: Role;
}

/** What is read of intake's answers. */
interface Said {
  readonly isElsewhere?: unknown;
  readonly items?: readonly Pick<CaseAccess, 'userId' | 'role'>[];
  readonly fullRoles?: readonly string[];
  readonly isDraft?: boolean;
}

/** Who is let into a case is intake's to decide and to record. It is asked in the name of whoever invites. */
@Injectable()
export class CaseAccessClient {
  private readonly logger = new Logger('CaseAccess');

  constructor(private readonly config: IssuerConfig) {}

  /** Refuses what `grant` would, and changes nothing: a mail that left before a refusal is neither counted nor on record. */
  async look(access: CaseAccess, { authorization }: OnBehalfOf): Promise<void> {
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
   * `not-found` 404 for whom the case is not, `let-in-elsewhere` 409 where another case needs the account. To those who see the case nothing
   * to end is as good as ended.
   */
  async end(access: CaseAccess, who: OnBehalfOf): Promise<void> {
    // Intake refuses an officer here, so that no officer can end the account of a referred person's lawyer.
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

  /** Never under a key that the caller knows: intake would answer as it did once before, and do nothing. Both writes bear repeating. */
  private async write(path: string, access: CaseAccess, who: OnBehalfOf): Promise<void> {
    const { userId, role } = access;
    await this.ask(access, path, {
      method: 'POST',
      headers: { authorization: who.authorization, 'idempotency-key': randomUUID(), 'content-type': 'application/json' },
      body: JSON.stringify({ userId, role }),
    });
  }

  private async ask({ id, isReferral }: CaseAccess, path: string, request: RequestInit): Promise<Said> {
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
      throw away();
    }
    if (!response.ok) throw await refusalOf(response);
    return (await response.json()) as Said;
  }
}

const away = (): Problem =>
  new Problem('service-unavailable', 503, 'The case is temporarily unavailable, and nothing was changed. Try again later.');

/** Intake's own words: it says which rule stands in the way. */
async function refusalOf(response: Response): Promise<Problem> {
  const { type, detail, ...members } = (await response.json().catch(() => ({}))) as { type?: unknown; detail?: unknown };
  if (response.status >= 500 || typeof type !== 'string' || typeof detail !== 'string') return away();
  return new Problem(type.replace('/problems/', ''), response.status, detail, members);
}
