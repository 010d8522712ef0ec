import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { DeadLetterAlerts1768100000101, EndedCases1769800000300, ownMessagesMigration, ownVoiceMigration } from '@safeguard/messaging';
import { OwnersFunctions1780800000900, rememberedAnswersMigration, SystemOrNot1781700600000 } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { PartnerDirectory1764000000001 } from './1764000000001-partner-directory.js';
import { SupportRequests1764000000002 } from './1764000000002-support-requests.js';
import { ArrivalFollowUp1764000000003 } from './1764000000003-arrival-follow-up.js';
import { FreePlaces1765000000001 } from './1765000000001-free-places.js';
import { Asking1765000000002 } from './1765000000002-asking.js';
import { Outcomes1765000000003 } from './1765000000003-outcomes.js';
import { KeptPromises1765000000004 } from './1765000000004-kept-promises.js';
import { AuditRows1765000000005 } from './1765000000005-audit-rows.js';
import { PartnerVetting1765000100001 } from './1765000100001-partner-vetting.js';
import { PartnerImport1765000100002 } from './1765000100002-partner-import.js';
import { DirectoryChanges1765000100003 } from './1765000100003-directory-changes.js';
import { CapacityByDay1765100000001 } from './1765100000001-capacity-by-day.js';
import { CapacityLetters1765100000003 } from './1765100000003-capacity-letters.js';
import { MovedConfirmations1765100000002 } from './1765100000002-moved-confirmations.js';
import { PartnerCalendars1765300000001 } from './1765300000001-partner-calendars.js';
import { WhoRecorded1765000200001 } from './1765000200001-who-recorded.js';
import { ErasedPersons1766000001000 } from './1766000001000-erased-persons.js';
import { AuthoritiesRead1767000005000 } from './1767000005000-authorities-read.js';
import { PremisesByRegion1767000006000 } from './1767000006000-premises-by-region.js';
import { PlacesOfRiskIndex1767000008000 } from './1767000008000-places-of-risk-index.js';
import { CallersWrite1767000009000 } from './1767000009000-callers-write.js';
import { CasesOfOthers1767000010000 } from './1767000010000-cases-of-others.js';
import { NotesOnBehalf1767000011000 } from './1767000011000-notes-on-behalf.js';
import { PromisesSeen1767000012000 } from './1767000012000-promises-seen.js';
import { ConcernsOfAll1768000006000 } from './1768000006000-concerns-of-all.js';
import { RegionsWithinRegions1768000005000 } from './1768000005000-regions-within-regions.js';
import { LiaisonsSpeakForOthers1768000007000 } from './1768000007000-liaisons-speak-for-others.js';
import { NobodyLeads1768700000001 } from './1768700000001-nobody-leads.js';
import { ListsInOrder1768700000002 } from './1768700000002-lists-in-order.js';
import { HoursAccepted1768700000003 } from './1768700000003-hours-accepted.js';
import { HoursAnsweredFor1768700000004 } from './1768700000004-hours-answered-for.js';
import { NobodyArrives1768700000005 } from './1768700000005-nobody-arrives.js';
import { KeptByWorkers1769100000101 } from './1769100000101-kept-by-workers.js';
import { MovedDatesWait1769200000200 } from './1769200000200-moved-dates-wait.js';
import { VettedByTwo1769300007000 } from './1769300007000-vetted-by-two.js';
import { ChangedByTwo1769400007000 } from './1769400007000-changed-by-two.js';
import { MonthsPlannedOnce1769600000100 } from './1769600000100-months-planned-once.js';
import { RequestsInOrder1769700000300 } from './1769700000300-requests-in-order.js';
import { WantedByIndex1769800000400 } from './1769800000400-wanted-by-index.js';
import { LeftOutside1769900000100 } from './1769900000100-left-outside.js';
import { HandedOver1769900000200 } from './1769900000200-handed-over.js';
import { PartnerChanges1769900000300 } from './1769900000300-partner-changes.js';
import { HasLeft1770000000100 } from './1770000000100-has-left.js';
import { NotForHer1770300000100 } from './1770300000100-not-for-her.js';
import { AdmittedAgain1770400000100 } from './1770400000100-admitted-again.js';
import { Sites1770500000200 } from './1770500000200-sites.js';
import { FirstHours1770600000100 } from './1770600000100-first-hours.js';
import { StatedMoves1770600000300 } from './1770600000300-stated-moves.js';
import { ConditionsTold1770700000101 } from './1770700000101-conditions-told.js';
import { WhenReported1770700000300 } from './1770700000300-when-reported.js';
import { ConcernsByTelephone1770700000700 } from './1770700000700-concerns-by-telephone.js';
import { WhenRevised1775000000000 } from './1775000000000-when-revised.js';
import { WhenOut1779600000000 } from './1779600000000-when-out.js';
import { LastDanger1780000000000 } from './1780000000000-last-danger.js';
import { TermsProposedOn1780500000100 } from './1780500000100-terms-proposed-on.js';
import { StillLookedFor1780500000150 } from './1780500000150-still-looked-for.js';
import { NoTellerOfErased1780500000200 } from './1780500000200-no-teller-of-erased.js';
import { LettersOpened1780600000100 } from './1780600000100-letters-opened.js';
import { FirstDistrictsByTwo1780700000200 } from './1780700000200-first-districts-by-two.js';
import { PromisesInDoubt1780700000100 } from './1780700000100-promises-in-doubt.js';
import { DoubtsCounted1780800000000 } from './1780800000000-doubts-counted.js';
import { MissedStayListed1780900002000 } from './1780900002000-missed-stay-listed.js';
import { HandoverRefusedAt1780900002001 } from './1780900002001-handover-refused-at.js';
import { ArrivalsOfPartner1781000700100 } from './1781000700100-arrivals-of-partner.js';
import { KnowARestore1781100000200 } from './1781100000200-know-a-restore.js';
import { ApprovalsApart1781200300000 } from './1781200300000-approvals-apart.js';
import { RefusalKept1781400120000 } from './1781400120000-refusal-kept.js';
import { PartnerWords1781500200000 } from './1781500200000-partner-words.js';
import { StillMissed1781500300000 } from './1781500300000-still-missed.js';
import { OnceVetted1781600100000 } from './1781600100000-once-vetted.js';
import { RefusalNamed1781600400000 } from './1781600400000-refusal-named.js';
import { LastChoice1781800200000 } from './1781800200000-last-choice.js';
import { NothingUnknown1781800200001 } from './1781800200001-nothing-unknown.js';
import { NoToVisitsStands1781900300000 } from './1781900300000-no-to-visits-stands.js';
import { DeparturesHeard1782000200000 } from './1782000200000-departures-heard.js';
import { NotMetAt1782000500000 } from './1782000500000-not-met-at.js';

export const MIGRATIONS: MigrationClass[] = [
  PartnerDirectory1764000000001,
  SupportRequests1764000000002,
  ArrivalFollowUp1764000000003,
  auditLogMigration({ sequencer: 'reintegration_partner_app', reader: 'reintegration_partner_app' }),
  FreePlaces1765000000001,
  Asking1765000000002,
  Outcomes1765000000003,
  KeptPromises1765000000004,
  AuditRows1765000000005,
  PartnerVetting1765000100001,
  PartnerImport1765000100002,
  DirectoryChanges1765000100003,
  CapacityByDay1765100000001,
  MovedConfirmations1765100000002,
  CapacityLetters1765100000003,
  WhoRecorded1765000200001,
  PartnerCalendars1765300000001,
  ErasedPersons1766000001000,
  rememberedAnswersMigration({ answers: 'reintegration_partner_app', upkeep: 'reintegration_partner_app' }),
  auditRetentionMigration({ sequencer: 'reintegration_partner_app' }),
  AuthoritiesRead1767000005000,
  PremisesByRegion1767000006000,
  PlacesOfRiskIndex1767000008000,
  CallersWrite1767000009000,
  CasesOfOthers1767000010000,
  NotesOnBehalf1767000011000,
  PromisesSeen1767000012000,
  ConcernsOfAll1768000006000,
  RegionsWithinRegions1768000005000,
  LiaisonsSpeakForOthers1768000007000,
  DeadLetterAlerts1768100000101,
  NobodyLeads1768700000001,
  ListsInOrder1768700000002,
  HoursAccepted1768700000003,
  HoursAnsweredFor1768700000004,
  NobodyArrives1768700000005,
  auditReadersMigration({ sequencer: 'reintegration_partner_app', reader: 'reintegration_partner_app' }),
  KeptByWorkers1769100000101,
  ownMessagesMigration({ withOutbox: true }),
  MovedDatesWait1769200000200,
  VettedByTwo1769300007000,
  ChangedByTwo1769400007000,
  MonthsPlannedOnce1769600000100,
  RequestsInOrder1769700000300,
  EndedCases1769800000300,
  WantedByIndex1769800000400,
  LeftOutside1769900000100,
  HandedOver1769900000200,
  PartnerChanges1769900000300,
  HasLeft1770000000100,
  NotForHer1770300000100,
  AdmittedAgain1770400000100,
  Sites1770500000200,
  FirstHours1770600000100,
  StatedMoves1770600000300,
  ConditionsTold1770700000101,
  WhenReported1770700000300,
  ConcernsByTelephone1770700000700,
  WhenRevised1775000000000,
  WhenOut1779600000000,
  LastDanger1780000000000,
  TermsProposedOn1780500000100,
  StillLookedFor1780500000150,
  NoTellerOfErased1780500000200,
  LettersOpened1780600000100,
  FirstDistrictsByTwo1780700000200,
  PromisesInDoubt1780700000100,
  DoubtsCounted1780800000000,
  OwnersFunctions1780800000900,
  MissedStayListed1780900002000,
  HandoverRefusedAt1780900002001,
  ownVoiceMigration('reintegration-partner'),
  ArrivalsOfPartner1781000700100,
  KnowARestore1781100000200,
  ApprovalsApart1781200300000,
  RefusalKept1781400120000,
  PartnerWords1781500200000,
  StillMissed1781500300000,
  OnceVetted1781600100000,
  RefusalNamed1781600400000,
  SystemOrNot1781700600000,
  LastChoice1781800200000,
  NothingUnknown1781800200001,
  NoToVisitsStands1781900300000,
  DeparturesHeard1782000200000,
  NotMetAt1782000500000,
];
