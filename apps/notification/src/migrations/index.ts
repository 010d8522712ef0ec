import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { DeadLetterAlerts1768100000101, EndedCases1769800000300, ownMessagesMigration, ownVoiceMigration } from '@safeguard/messaging';
import { OwnersFunctions1780800000900, rememberedAnswersMigration, SystemOrNot1781700600000 } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { Alerts1764000000001 } from './1764000000001-alerts.js';
import { CalendarVersion1765300000001 } from './1765300000001-calendar-version.js';
import { Absences1768100000102 } from './1768100000102-absences.js';
import { AccountPresence1765400000001 } from './1765400000001-account-presence.js';
import { DutyVersion1765100000001 } from './1765100000001-duty-version.js';
import { WhoseAlerts1764900001000 } from './1764900001000-whose-alerts.js';
import { ErasedPersons1766000001000 } from './1766000001000-erased-persons.js';
import { ToldByInvitation1766700000402 } from './1766700000402-told-by-invitation.js';
import { RaisedAgain1768000006000 } from './1768000006000-raised-again.js';
import { InvitedNow1769000020000 } from './1769000020000-invited-now.js';
import { RaisedByTheService1769100000101 } from './1769100000101-raised-by-the-service.js';
import { SealedAnswers1769300000400 } from './1769300000400-sealed-answers.js';
import { AuthorityOfAlerts1769300006000 } from './1769300006000-authority-of-alerts.js';
import { GuestsCallNobody1769300007000 } from './1769300007000-guests-call-nobody.js';
import { ListedWithoutMembers1769700000200 } from './1769700000200-listed-without-members.js';
import { SwitchedOff1770000000100 } from './1770000000100-switched-off.js';
import { HandedOver1770100000100 } from './1770100000100-handed-over.js';
import { BarredPartners1770600000510 } from './1770600000510-barred-partners.js';
import { SecondAlarm1770700000200 } from './1770700000200-second-alarm.js';
import { InvitedUntilErased1770700000201 } from './1770700000201-invited-until-erased.js';
import { CalledAs1770700000203 } from './1770700000203-called-as.js';
import { OwnIdentifiers1771000000100 } from './1771000000100-own-identifiers.js';
import { NoCountryInKeys1773000000402 } from './1773000000402-no-country-in-keys.js';
import { StillToldToDelete1776100000400 } from './1776100000400-still-told-to-delete.js';
import { UrgentFirst1780400000300 } from './1780400000300-urgent-first.js';
import { Unanswered1780400000301 } from './1780400000301-unanswered.js';
import { JoinedVersion1780800000000 } from './1780800000000-joined-version.js';
import { PartnersOut1781000600000 } from './1781000600000-partners-out.js';
import { Leavers1781000600100 } from './1781000600100-leavers.js';
import { OpenByIndex1781000700000 } from './1781000700000-open-by-index.js';
import { NoPlaceInAlerts1781500210000 } from './1781500210000-no-place-in-alerts.js';
import { SealedAddresses1781700300000 } from './1781700300000-sealed-addresses.js';
import { NewestToken1781900100000 } from './1781900100000-newest-token.js';
import { CallPutOff1782100500000 } from './1782100500000-call-put-off.js';

export const MIGRATIONS: MigrationClass[] = [
  Alerts1764000000001,
  auditLogMigration({ sequencer: 'notification_app', reader: 'notification_app' }),
  WhoseAlerts1764900001000,
  DutyVersion1765100000001,
  CalendarVersion1765300000001,
  AccountPresence1765400000001,
  ErasedPersons1766000001000,
  rememberedAnswersMigration({ answers: 'notification_app', upkeep: 'notification_app' }),
  ToldByInvitation1766700000402,
  auditRetentionMigration({ sequencer: 'notification_app' }),
  RaisedAgain1768000006000,
  DeadLetterAlerts1768100000101,
  Absences1768100000102,
  InvitedNow1769000020000,
  auditReadersMigration({ sequencer: 'notification_app', reader: 'notification_app' }),
  RaisedByTheService1769100000101,
  ownMessagesMigration({ withOutbox: true }),
  SealedAnswers1769300000400,
  AuthorityOfAlerts1769300006000,
  GuestsCallNobody1769300007000,
  ListedWithoutMembers1769700000200,
  EndedCases1769800000300,
  SwitchedOff1770000000100,
  HandedOver1770100000100,
  BarredPartners1770600000510,
  SecondAlarm1770700000200,
  InvitedUntilErased1770700000201,
  CalledAs1770700000203,
  OwnIdentifiers1771000000100,
  NoCountryInKeys1773000000402,
  StillToldToDelete1776100000400,
  UrgentFirst1780400000300,
  Unanswered1780400000301,
  JoinedVersion1780800000000,
  OwnersFunctions1780800000900,
  ownVoiceMigration('notification'),
  PartnersOut1781000600000,
  Leavers1781000600100,
  OpenByIndex1781000700000,
  NoPlaceInAlerts1781500210000,
  SealedAddresses1781700300000,
  SystemOrNot1781700600000,
  NewestToken1781900100000,
  CallPutOff1782100500000,
];
