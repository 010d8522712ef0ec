import { Injectable } from '@nestjs/common';
import { DEFAULT_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { AudienceEntry } from '../routing/audience.js';
import type { DutyOccasion } from '../delivery/delivery.service.js';
import { allContacts, calendarsOf } from './organisation.queries.js';
import type { RosterContact } from './organisation.queries.js';
import type { DutyContact } from './duty-contact.entity.js';

export type Contact = DutyOccasion['contact'];

/** Holds the organisations' calendars and duty contacts. They are cached in memory, because every alert needs them. */
@Injectable()
export class OnDuty {
  private version = '';
  private readsBegun = 0;
  private latestAppliedRead = 0;
  private calendars: ReadonlyMap<string, OrganisationCalendar> = new Map();
  private contacts = new DutyRoster([]);

  /** `version` is the subscription version. */
  async refresh(tx: Tx, version: string): Promise<void> {
    if (version === this.version) return;
    const read = ++this.readsBegun;
    const rows = await calendarsOf(tx, null);
    const contacts = await allContacts(tx);
    // Discards this read if a later read has already been applied, so that a slow read cannot overwrite newer data.
    if (read < this.latestAppliedRead) return;
    this.latestAppliedRead = read;
    this.calendars = new Map(rows.map((row) => [row.organisation, row]));
    this.contacts = new DutyRoster(contacts);
    this.version = version;
  }

  /**
   * Returns the audience's calendars. An entry with no organisation or no calendar gets the default, so that another organisation's days
   * off do not postpone its deadline.
   */
  calendarsOf(audience: readonly AudienceEntry[]): OrganisationCalendar[] {
    return [...new Set(audience.map((entry) => this.calendars.get(entry.organisation ?? '') ?? DEFAULT_CALENDAR))];
  }

  get roster(): DutyRoster {
    return this.contacts;
  }
}

export class DutyRoster {
  constructor(private readonly contacts: readonly RosterContact[]) {}

  /**
   * Returns the contacts that count as reached. Contacts of an organisation without a recent sign-in are still called, but may be unable to
   * act.
   */
  activeSince(day: string): DutyRoster {
    return new DutyRoster(this.contacts.filter(({ lastHereOn }) => (lastHereOn ?? '') >= day));
  }

  /** Returns the contacts at this position in the calling order, for any entry of the audience. */
  at(audience: readonly AudienceEntry[], position: number): Contact[] {
    const named = this.among(audience);
    return named.filter((contact) => contact.position === position).map((contact) => contactOf(contact, named));
  }

  all(audience: readonly AudienceEntry[]): Contact[] {
    return this.among(audience).map((contact, _, named) => contactOf(contact, named));
  }

  private among(audience: readonly AudienceEntry[]): DutyContact[] {
    // An alert for a single account never goes to an organisation's duty contact.
    const roleEntries = audience.filter(({ account }) => account === undefined);
    return this.contacts.filter((contact) =>
      roleEntries.some(
        ({ role, organisation }) => role === contact.role && (organisation ?? contact.organisation) === contact.organisation,
      ),
    );
  }
}

/**
 * Identifies a contact by address, so that someone listed twice is notified once. `all` holds only the audience's contacts, because any
 * organisation can list any address.
 */
const contactOf = ({ channel, address, language, timeZone }: DutyContact, all: readonly DutyContact[]): Contact => ({
  recipient: `${channel}:${address}`,
  channel,
  address,
  calledAs: all.filter((each) => each.address === address).map(({ role, organisation }) => ({ role, organisation })),
  language,
  timeZone,
});
