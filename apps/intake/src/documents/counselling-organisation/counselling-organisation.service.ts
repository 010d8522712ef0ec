import { Injectable } from '@nestjs/common';
import { Directories } from '@safeguard/identity';
import type { Caller } from '@safeguard/identity';
import { recordAudit, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, FieldProblems, invalidField, newId, Problem } from '@safeguard/platform';
import type { CounsellingOrganisationDto, CounsellingOrganisationView } from './counselling-organisation.dto.js';
import { insertOrganisation, organisationsOf, removeOrganisation } from './counselling-organisation.queries.js';

const RIGHT = 'counselling-organisation.write';
const MAX_ORGANISATIONS = 50;

const refusedAddress = (rule: string, detail: string): FieldProblems => invalidField('#/email', rule, detail);

/** Keeps each authority's list of the independent organisations that may be asked for an interview by link. */
@Injectable()
export class CounsellingOrganisations {
  constructor(
    private readonly transactions: Transactions,
    private readonly directories: Directories,
    private readonly clock: Clock,
  ) {}

  list(caller: Caller): Promise<CounsellingOrganisationView[]> {
    return this.transactions.run(caller, (tx) => organisationsOf(tx, caller.organisation));
  }

  /** Returns the authority's organisation with this address. Throws `invalid-fields` (422) if there is none. */
  async requireRegistered(tx: Tx, authority: string, email: string): Promise<CounsellingOrganisationView> {
    const found = (await organisationsOf(tx, authority)).find((each) => each.email === email.toLowerCase());
    if (found !== undefined) return found;
    throw refusedAddress('address-registered', 'must be the address of a counselling organisation that a senior officer has registered');
  }

  add(caller: Caller, { name, email, language }: CounsellingOrganisationDto): Promise<CounsellingOrganisationView> {
    if (this.directories.includesAddress(email))
      throw refusedAddress('address-outside', 'must not be an address of an authority whose staff sign in directly');
    const added = { organisationId: newId(), name, email: email.toLowerCase(), language };
    return this.transactions.answer(caller, async (tx) => {
      if ((await organisationsOf(tx, caller.organisation)).length >= MAX_ORGANISATIONS)
        throw refusedAddress('list-full', `cannot be added to a list of ${String(MAX_ORGANISATIONS)} organisations: remove one first`);
      if (!(await insertOrganisation(tx, caller.organisation, added))) throw refusedAddress('address-listed', 'is already registered');
      await this.audit(tx, caller, { act: 'add', organisationId: added.organisationId });
      return added;
    });
  }

  /** Removes an organisation. Its open links stop working, and its filed interviews remain. */
  remove(caller: Caller, organisationId: string): Promise<void> {
    return this.transactions.run(caller, async (tx) => {
      const isListed = (await organisationsOf(tx, caller.organisation)).some((each) => each.organisationId === organisationId);
      if (!isListed) throw new Problem('not-found', 404, 'Your authority has no such counselling organisation.');
      await removeOrganisation(tx, organisationId, this.clock.now());
      await this.audit(tx, caller, { act: 'remove', organisationId });
    });
  }

  private async audit(tx: Tx, caller: Caller, detail: Readonly<Record<string, string>>): Promise<void> {
    await recordAudit(tx, { action: RIGHT, caller, subject: caller.organisation, detail }, this.clock.now());
  }
}
