import { Injectable } from '@nestjs/common';
import { USUAL_CALENDAR } from '@safeguard/contracts';
import type { OrganisationCalendar } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { AudienceEntry } from '../alert/audience.js';
import type { DutyOccasion } from '../delivery/delivery.service.js';
import { allContacts, calendarsOf } from './organisation.queries.js';
import type { RosterContact } from './organisation.queries.js';
import type { DutyContact } from './duty-contact.entity.js';

export type Contact = DutyOccasion['contact'];

/** Organisations' own arrangements: when they work, and whom they named for whom. In memory, since every alert asks. */
@Injectable()
export class OnDuty {
  private version = '';
  private readsBegun = 0;
  private readKept = 0;
  private calendars: ReadonlyMap<string, OrganisationCalendar> = new Map();
  private contacts = new DutyRoster([]);

  /** `version` is that of the subscriptions. */
  async refresh(tx: Tx, version: string): Promise<void> {
    if (version === this.version) return;
    const read = ++this.readsBegun;
    const rows = await calendarsOf(tx, null);
    const contacts = await allContacts(tx);
    // As with the subscriptions, a slow read does not replace one that began after it.
    if (read < this.readKept) return;
    this.readKept = read;
    this.calendars = new Map(rows.map((row) => [row.organisation, row]));
    this.contacts = new DutyRoster(contacts);
    this.version = version;
  }

  /** Whoever has arranged none, or is of no one organisation, has the usual: else another's days off would put off their deadline too. */
  calendarsOf(audience: readonly AudienceEntry[]): OrganisationCalendar[] {
    return [...new Set(audience.map((entry) => this.calendars.get(entry.organisation ?? '') ?? USUAL_CALENDAR))];
  }

  get roster(): DutyRoster {
    return this.contacts;
  }
}

export class DutyRoster {
  constructor(private readonly contacts: readonly RosterContact[]) {}

  /** Those who count as reached. Where nobody of their organisation signs in any more they are called, but may be able to do nothing. */
  hereSince(day: string): DutyRoster {
    return new DutyRoster(this.contacts.filter(({ lastHereOn }) => (lastHereOn ?? '') >= day));
  }

  /** Those in this place of the order for any of the audience. */
  at(audience: readonly AudienceEntry[], position: number): Contact[] {
    const named = this.among(audience);
    return named.filter((contact) => contact.position === position).map((contact) => contactOf(contact, named));
  }

  all(audience: readonly AudienceEntry[]): Contact[] {
    return this.among(audience).map((contact, _, named) => contactOf(contact, named));
  }

  private among(audience: readonly AudienceEntry[]): DutyContact[] {
    // What is for one account is for no organisation's contact.
    const ofRoles = audience.filter(({ account }) => account === undefined);
    return this.contacts.filter((contact) =>
      ofRoles.some(({ role, organisation }) => role === contact.role && (organisation ?? contact.organisation) === contact.organisation),
    );
  }
}

/** Known by the address, so that somebody who is named twice is told once. `all`: of the audience alone, since anybody can name any address. */
const contactOf = ({ channel, address, language, timeZone }: DutyContact, all: readonly DutyContact[]): Contact => ({
  recipient: `${channel}:${address}`,
  channel,
  address,
  calledAs: all.filter((each) => each.address === address).map(({ role, organisation }) => ({ role, organisation })),
  language,
  timeZone,
});
