import { organisationLabel, vocabularyLabelsIn } from '@safeguard/contracts';
import { html } from '@safeguard/pages';
import type { Html } from '@safeguard/pages';
import type { Reader } from './layout.js';

export interface DemoChoice {
  readonly sub: string;
  readonly name: string;
  readonly organisation: string;
  readonly roles: readonly string[];
}

/** The three users who best demonstrate the product, each with the key of a description. */
const FIRST: Readonly<Record<string, 'tryOfficer' | 'tryCoordinator' | 'tryMonitor'>> = {
  'olga.officer': 'tryOfficer',
  'carla.coordinator': 'tryCoordinator',
  'mona.monitor': 'tryMonitor',
};

const choice = (sub: string, title: string, about: string): Html =>
  html`<li>
    <button name="user" value="${sub}">${title}<small>${about}</small></button>
  </li>`;

/** Renders the invented users on the sign-in page: three to start with, and the others in a collapsed list. */
export function demonstrationChoices({ language, text }: Reader, users: readonly DemoChoice[]): Html {
  const words = vocabularyLabelsIn(language);
  const namesOf = (roles: readonly string[]): string => roles.map((role) => words.get(`who.${role}`) ?? role).join(', ');
  const first = users.flatMap(({ sub, name, roles }) => {
    const about = FIRST[sub];
    return about === undefined ? [] : [choice(sub, `${namesOf(roles)}: ${name}`, text[about])];
  });
  const others = users
    .filter(({ sub }) => FIRST[sub] === undefined)
    .map(({ sub, name, roles, organisation }) => choice(sub, name, `${namesOf(roles)} (${organisationLabel(organisation)})`));
  return html`<section>
    <h2>${text.chooseRole}</h2>
    <p class="warning">${text.demonstration}</p>
    <form method="post">
      <ul class="people first">
        ${first}
      </ul>
      <details>
        <summary>${text.otherRoles}</summary>
        <ul class="people">
          ${others}
        </ul>
      </details>
    </form>
  </section>`;
}
