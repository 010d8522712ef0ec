import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { DeadLetterAlerts1768100000101, EndedCases1769800000300, ownMessagesMigration, ownVoiceMigration } from '@safeguard/messaging';
import { OwnersFunctions1780800000900, rememberedAnswersMigration, SystemOrNot1781700600000 } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { CountryRisk1764000000001 } from './1764000000001-country-risk.js';
import { WhoseCases1764900001000 } from './1764900001000-whose-cases.js';
import { SettledDestinations1765000000001 } from './1765000000001-settled-destinations.js';
import { OpenReturns1765000002000 } from './1765000002000-open-returns.js';
import { WhoEntered1765000003000 } from './1765000003000-who-entered.js';
import { RegionsOfReturns1765000004000 } from './1765000004000-regions-of-returns.js';
import { OwnCasesFirst1765200000001 } from './1765200000001-own-cases-first.js';
import { ErasedPersons1766000001000 } from './1766000001000-erased-persons.js';
import { CasesOfOthers1767000010000 } from './1767000010000-cases-of-others.js';
import { MetOnTheWay1768000005000 } from './1768000005000-met-on-the-way.js';
import { AlertsOfEvents1768100000103 } from './1768100000103-alerts-of-events.js';
import { WhoWritesAboutCountries1769100000101 } from './1769100000101-who-writes-about-countries.js';
import { RaisedUntilTwoAgree1769300000900 } from './1769300000900-raised-until-two-agree.js';
import { NewestEvent1769300002000 } from './1769300002000-newest-event.js';
import { HandedOver1769900000100 } from './1769900000100-handed-over.js';
import { NewestFeed1770000000100 } from './1770000000100-newest-feed.js';
import { NotesTakenBack1770300000100 } from './1770300000100-notes-taken-back.js';
import { EventsUntilTwoAgree1778100000100 } from './1778100000100-events-until-two-agree.js';
import { SparedOnceTwoAgree1779100000100 } from './1779100000100-spared-once-two-agree.js';
import { EventsOutlastFeeds1779200000100 } from './1779200000100-events-outlast-feeds.js';
import { UnconfirmedOnce1779200000200 } from './1779200000200-unconfirmed-once.js';
import { EndRequestsLapse1779400000000 } from './1779400000000-end-requests-lapse.js';
import { IncidentMarks1780100000000 } from './1780100000000-incident-marks.js';
import { LoweringsAgreedAnew1781600100100 } from './1781600100100-lowerings-agreed-anew.js';
import { OutdatedLowerings1781700100000 } from './1781700100000-outdated-lowerings.js';
import { CountryNamedLater1781700800000 } from './1781700800000-country-named-later.js';
import { DepartedAhead1781800000200 } from './1781800000200-departed-ahead.js';
import { OwnReviews1781800000400 } from './1781800000400-own-reviews.js';
import { CountryNamedBy1781900300001 } from './1781900300001-country-named-by.js';

export const MIGRATIONS: MigrationClass[] = [
  CountryRisk1764000000001,
  auditLogMigration({ sequencer: 'country_risk_app', reader: 'country_risk_app' }),
  WhoseCases1764900001000,
  SettledDestinations1765000000001,
  OpenReturns1765000002000,
  WhoEntered1765000003000,
  RegionsOfReturns1765000004000,
  OwnCasesFirst1765200000001,
  ErasedPersons1766000001000,
  rememberedAnswersMigration({ answers: 'country_risk_app', upkeep: 'country_risk_app' }),
  auditRetentionMigration({ sequencer: 'country_risk_app' }),
  CasesOfOthers1767000010000,
  MetOnTheWay1768000005000,
  DeadLetterAlerts1768100000101,
  AlertsOfEvents1768100000103,
  auditReadersMigration({ sequencer: 'country_risk_app', reader: 'country_risk_app' }),
  WhoWritesAboutCountries1769100000101,
  ownMessagesMigration({ withOutbox: true }),
  RaisedUntilTwoAgree1769300000900,
  NewestEvent1769300002000,
  EndedCases1769800000300,
  HandedOver1769900000100,
  NewestFeed1770000000100,
  NotesTakenBack1770300000100,
  EventsUntilTwoAgree1778100000100,
  SparedOnceTwoAgree1779100000100,
  EventsOutlastFeeds1779200000100,
  UnconfirmedOnce1779200000200,
  EndRequestsLapse1779400000000,
  IncidentMarks1780100000000,
  OwnersFunctions1780800000900,
  ownVoiceMigration('country-risk'),
  LoweringsAgreedAnew1781600100100,
  OutdatedLowerings1781700100000,
  SystemOrNot1781700600000,
  CountryNamedLater1781700800000,
  DepartedAhead1781800000200,
  OwnReviews1781800000400,
  CountryNamedBy1781900300001,
];
