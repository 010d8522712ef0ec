import { Injectable, Logger } from '@nestjs/common';
import { isCountryCode } from '@safeguard/contracts';
import { ORGANISATION_ID } from '@safeguard/identity';
import { CountryRiskConfig } from '../country-risk.config.js';

/** Maps each authority to its State. Uses only the configuration, because the law that binds an authority must never be guessed. */
@Injectable()
export class AuthorityStates {
  private readonly logger = new Logger('AuthorityStates');
  private readonly states: ReadonlyMap<string, string>;
  private readonly missed = new Set<string>();

  constructor(config: CountryRiskConfig) {
    this.states = statesIn(config.COUNTRY_RISK_AUTHORITY_STATES);
  }

  all(): { authority: string; state: string }[] {
    return [...this.states].map(([authority, state]) => ({ authority, state }));
  }

  /** Returns undefined if no State is configured. Only the core rulebook applies then, and a warning is logged once. */
  of(authority: string): string | undefined {
    const state = this.states.get(authority);
    if (state === undefined && !this.missed.has(authority)) {
      this.missed.add(authority);
      this.logger.warn({ authority }, 'COUNTRY_RISK_AUTHORITY_STATES names no State of this authority: the core rulebook alone applies');
    }
    return state;
  }
}

export function statesIn(text: string): Map<string, string> {
  const written: unknown = JSON.parse(text);
  const entries = typeof written === 'object' && written !== null && !Array.isArray(written) ? Object.entries(written) : null;
  if (entries?.every(([authority, state]) => ORGANISATION_ID.test(authority) && isCountryCode(state)) !== true)
    throw new Error('COUNTRY_RISK_AUTHORITY_STATES must be a JSON object of organisations, by their short names, and ISO 3166-1 codes');
  return new Map(entries as [string, string][]);
}
