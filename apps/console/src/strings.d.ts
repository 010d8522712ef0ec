import 'i18next';
import type alerts from './alerts/strings/en.json';
import type analyst from './analyst/strings/en.json';
import type app from './app/strings/en.json';
import type beside from './beside/strings/en.json';
import type bulk from './bulk/strings/en.json';
import type ofCase from './case/strings/en.json';
import type directory from './directory/strings/en.json';
import type facts from '../../../libs/contracts/src/vocabulary/strings/facts/en.json';
import type funding from './funding/strings/en.json';
import type history from '../../../libs/contracts/src/vocabulary/strings/history/en.json';
import type imports from './imports/strings/en.json';
import type journey from './journey/strings/en.json';
import type messages from './messages/strings/en.json';
import type papers from './papers/strings/en.json';
import type reasons from '../../../libs/contracts/src/vocabulary/strings/reasons/en.json';
import type refusals from './refusals/strings/en.json';
import type officer from './officer/strings/en.json';
import type offer from './offer/strings/en.json';
import type operator from './operator/strings/en.json';
import type oversight from './oversight/strings/en.json';
import type partner from './partner/strings/en.json';
import type people from './people/strings/en.json';
import type protection from './protection/strings/en.json';
import type record from './record/strings/en.json';
import type samples from './samples/strings/en.json';
import type shortcuts from './shortcuts/strings/en.json';
import type statistics from './statistics/strings/en.json';
import type rules from '../../../libs/contracts/src/vocabulary/strings/rules/en.json';
import type support from './support/strings/en.json';
import type suspensions from './suspensions/strings/en.json';
import type terms from '../../../libs/contracts/src/vocabulary/strings/terms/en.json';
import type travellers from './travellers/strings/en.json';
import type webhooks from './webhooks/strings/en.json';
import type world from './world/strings/en.json';

/** One line a folder with strings: keys are checked against its English catalogue. */
interface Catalogues {
  alerts: typeof alerts;
  analyst: typeof analyst;
  app: typeof app;
  beside: typeof beside;
  bulk: typeof bulk;
  case: typeof ofCase;
  directory: typeof directory;
  facts: typeof facts;
  funding: typeof funding;
  history: typeof history;
  imports: typeof imports;
  journey: typeof journey;
  messages: typeof messages;
  papers: typeof papers;
  reasons: typeof reasons;
  officer: typeof officer;
  offer: typeof offer;
  operator: typeof operator;
  oversight: typeof oversight;
  partner: typeof partner;
  people: typeof people;
  protection: typeof protection;
  record: typeof record;
  refusals: typeof refusals;
  rules: typeof rules;
  samples: typeof samples;
  shortcuts: typeof shortcuts;
  statistics: typeof statistics;
  support: typeof support;
  suspensions: typeof suspensions;
  terms: typeof terms;
  travellers: typeof travellers;
  webhooks: typeof webhooks;
  world: typeof world;
}

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'app';
    keySeparator: false;
    resources: Catalogues;
  }
}
