import { auditLogMigration, auditReadersMigration, auditRetentionMigration } from '@safeguard/audit';
import { DeadLetterAlerts1768100000101, ownMessagesMigration, ownVoiceMigration } from '@safeguard/messaging';
import { OwnersFunctions1780800000900, rememberedAnswersMigration } from '@safeguard/persistence';
import type { MigrationClass } from '@safeguard/persistence';
import { CaseRecord1764000001000 } from './1764000001000-case-record.js';
import { People1764000002000 } from './1764000002000-people.js';
import { Acts1764000003000 } from './1764000003000-acts.js';
import { Projections1764000004000 } from './1764000004000-projections.js';
import { Infrastructure1764000005000 } from './1764000005000-infrastructure.js';
import { Rights1764000006000 } from './1764000006000-rights.js';
import { Clearance1764000007000 } from './1764000007000-clearance.js';
import { Guard1764000008000 } from './1764000008000-guard.js';
import { CaseStanding1764000009000 } from './1764000009000-case-standing.js';
import { ImportedRows1764000010000 } from './1764000010000-imported-rows.js';
import { HandOver1764000011000 } from './1764000011000-hand-over.js';
import { Finding1764000012000 } from './1764000012000-finding.js';
import { OnePairOfEyes1764000013000 } from './1764000013000-one-pair-of-eyes.js';
import { OwnSide1764000014000 } from './1764000014000-own-side.js';
import { KeysApart1764000020000 } from './1764000020000-keys-apart.js';
import { EarlierFiles1764000021000 } from './1764000021000-earlier-files.js';
import { Erasure1764000022000 } from './1764000022000-erasure.js';
import { OpenedIdentities1764000023000 } from './1764000023000-opened-identities.js';
import { RetentionFromRecord1764000024000 } from './1764000024000-retention-from-record.js';
import { EvidenceFiles1764000030000 } from './1764000030000-evidence-files.js';
import { EvidenceRequests1764000031000 } from './1764000031000-evidence-requests.js';
import { DocumentOversight1764000032000 } from './1764000032000-document-oversight.js';
import { DueFirst1764000033000 } from './1764000033000-due-first.js';
import { OversightFigures1764000041000 } from './1764000041000-oversight-figures.js';
import { Worklist1764000045000 } from './1764000045000-worklist.js';
import { EvidenceLetters1764000050000 } from './1764000050000-evidence-letters.js';
import { NoSecondSide1764000051000 } from './1764000051000-no-second-side.js';
import { HealthReports1764000052000 } from './1764000052000-health-reports.js';
import { Lessons1764000053000 } from './1764000053000-lessons.js';
import { FindFew1764000054000 } from './1764000054000-find-few.js';
import { PlansKept1765000001000 } from './1765000001000-plans-kept.js';
import { NamedBeforeDeparture1765000002000 } from './1765000002000-named-before-departure.js';
import { FewEmergencies1765000003000 } from './1765000003000-few-emergencies.js';
import { DueByState1765000005000 } from './1765000005000-due-by-state.js';
import { ShortReference1765000007000 } from './1765000007000-short-reference.js';
import { QuestionsLeftOpen1765000009000 } from './1765000009000-questions-left-open.js';
import { OwnWords1765000010000 } from './1765000010000-own-words.js';
import { FormerAuthority1765000011000 } from './1765000011000-former-authority.js';
import { KnownAuthorities1765000012000 } from './1765000012000-known-authorities.js';
import { EndsOfRecords1766000001000 } from './1766000001000-ends-of-records.js';
import { SealedTexts1766000002000 } from './1766000002000-sealed-texts.js';
import { SealedJourneys1766000003000 } from './1766000003000-sealed-journeys.js';
import { SealedPlaces1766000004000 } from './1766000004000-sealed-places.js';
import { EndedVisits1766000005000 } from './1766000005000-ended-visits.js';
import { AccessesToPerson1766700000301 } from './1766700000301-accesses-to-person.js';
import { ToldByInvitation1766700000403 } from './1766700000403-told-by-invitation.js';
import { AdditionsThatSayYes1766700000501 } from './1766700000501-additions-that-say-yes.js';
import { WorklistDue1767000001000 } from './1767000001000-worklist-due.js';
import { KeysOfPersons1767000001000 } from './1767000001000-keys-of-persons.js';
import { NoIdentityForIdentifiers1767000002000 } from './1767000002000-no-identity-for-identifiers.js';
import { NamesOfColleagues1767000003000 } from './1767000003000-names-of-colleagues.js';
import { SealedPapers1767000004000 } from './1767000004000-sealed-papers.js';
import { WhoStillTravels1767000004000 } from './1767000004000-who-still-travels.js';
import { WhatWasRecorded1767000009000 } from './1767000009000-what-was-recorded.js';
import { CasesOfOthers1767000010000 } from './1767000010000-cases-of-others.js';
import { WorkersForNobody1767000011000 } from './1767000011000-workers-for-nobody.js';
import { ConsentTakenBack1768000001000 } from './1768000001000-consent-taken-back.js';
import { ChildrenAlong1768000001001 } from './1768000001001-children-along.js';
import { LookedAtSince1768000002000 } from './1768000002000-looked-at-since.js';
import { ReviewedWays1768000002001 } from './1768000002001-reviewed-ways.js';
import { ShownOut1768000002002 } from './1768000002002-shown-out.js';
import { OnePersonTwoFiles1768000003000 } from './1768000003000-one-person-two-files.js';
import { SomebodyElse1768000003100 } from './1768000003100-somebody-else.js';
import { DisclosedBefore1768000003200 } from './1768000003200-disclosed-before.js';
import { EitherFile1768000003300 } from './1768000003300-either-file.js';
import { OtherSides1768000004000 } from './1768000004000-other-sides.js';
import { AnsweredObjections1768000004100 } from './1768000004100-answered-objections.js';
import { ReopenedRefusals1768000004200 } from './1768000004200-reopened-refusals.js';
import { PlansKeptAnew1768000009000 } from './1768000009000-plans-kept-anew.js';
import { SilenceAfterDeparture1768100000104 } from './1768100000104-silence-after-departure.js';
import { HoursAccepted1768700000001 } from './1768700000001-hours-accepted.js';
import { AnsweredAsShown1768700000201 } from './1768700000201-answered-as-shown.js';
import { FilesJudgedOnce1768700000202 } from './1768700000202-files-judged-once.js';
import { WhoseTurn1769000001000 } from './1769000001000-whose-turn.js';
import { AllAccesses1769000010000 } from './1769000010000-all-accesses.js';
import { LettersOfErased1769000010100 } from './1769000010100-letters-of-erased.js';
import { InvitedSaid1769000020000 } from './1769000020000-invited-said.js';
import { NewestPersons1769000040000 } from './1769000040000-newest-persons.js';
import { ClosedLongAgo1769000050000 } from './1769000050000-closed-long-ago.js';
import { InvitedAccounts1769000080000 } from './1769000080000-invited-accounts.js';
import { DaysToObject1769000081000 } from './1769000081000-days-to-object.js';
import { AccessesToCases1769100000101 } from './1769100000101-accesses-to-cases.js';
import { MonitorsChangeNothing1769100000102 } from './1769100000102-monitors-change-nothing.js';
import { WorklistByTurn1769200000000 } from './1769200000000-worklist-by-turn.js';
import { AskedFirst1769200000200 } from './1769200000200-asked-first.js';
import { GuardsKeepPlans1769200000900 } from './1769200000900-guards-keep-plans.js';
import { SeniorsSign1769200001000 } from './1769200001000-seniors-sign.js';
import { PartnersSeeTheirPart1769300000600 } from './1769300000600-partners-see-their-part.js';
import { PromisedDays1769300000700 } from './1769300000700-promised-days.js';
import { NamesWithoutAYear1769300001100 } from './1769300001100-names-without-a-year.js';
import { HandedOverByConsent1769300001200 } from './1769300001200-handed-over-by-consent.js';
import { TurnOfWhoMay1769300001300 } from './1769300001300-turn-of-who-may.js';
import { SuspensionsOnRecord1769300003000 } from './1769300003000-suspensions-on-record.js';
import { LetInElsewhere1769300003001 } from './1769300003001-let-in-elsewhere.js';
import { RefusedSince1769300005000 } from './1769300005000-refused-since.js';
import { AnswersAskedNow1769300005100 } from './1769300005100-answers-asked-now.js';
import { AnswersThatStay1769300005200 } from './1769300005200-answers-that-stay.js';
import { LeftBehind1769300005300 } from './1769300005300-left-behind.js';
import { WatchedLog1769300006000 } from './1769300006000-watched-log.js';
import { WhoLeft1769300006010 } from './1769300006010-who-left.js';
import { WordOfThePerson1769300006020 } from './1769300006020-word-of-the-person.js';
import { InvitedByAccount1769300007000 } from './1769300007000-invited-by-account.js';
import { NoOnAnotherFile1769300008000 } from './1769300008000-no-on-another-file.js';
import { ToldAnew1769300008100 } from './1769300008100-told-anew.js';
import { SpokenFor1769400008000 } from './1769400008000-spoken-for.js';
import { AskedAtTheDoor1769400008010 } from './1769400008010-asked-at-the-door.js';
import { WhoOrdered1769500000100 } from './1769500000100-who-ordered.js';
import { ErasedAgain1769500000200 } from './1769500000200-erased-again.js';
import { IndexFromIdentities1769500000300 } from './1769500000300-index-from-identities.js';
import { OwnTurnFirst1769500000400 } from './1769500000400-own-turn-first.js';
import { InvitedPlannedOnce1769600000100 } from './1769600000100-invited-planned-once.js';
import { ErasedOnlyWhenClosed1769600000200 } from './1769600000200-erased-only-when-closed.js';
import { ClosedAnew1769700000100 } from './1769700000100-closed-anew.js';
import { JobWaits1769800000100 } from './1769800000100-job-waits.js';
import { FoundByIndex1769800000200 } from './1769800000200-found-by-index.js';
import { StatesAreMany1769800000500 } from './1769800000500-states-are-many.js';
import { NobodyLeftAtTheGate1769900000100 } from './1769900000100-nobody-left-at-the-gate.js';
import { ChosenForWhom1769900000200 } from './1769900000200-chosen-for-whom.js';
import { SupportThatFell1769900000300 } from './1769900000300-support-that-fell.js';
import { JourneysThatCount1769900000400 } from './1769900000400-journeys-that-count.js';
import { HeldAndHeard1769900000500 } from './1769900000500-held-and-heard.js';
import { FamilyTiedLater1769900000600 } from './1769900000600-family-tied-later.js';
import { NothingWalkedAround1770000000100 } from './1770000000100-nothing-walked-around.js';
import { ReportsFiledLate1770000000200 } from './1770000000200-reports-filed-late.js';
import { LiftOvertaken1770100000100 } from './1770100000100-lift-overtaken.js';
import { DeclinedForHerself1770100000200 } from './1770100000200-declined-for-herself.js';
import { TimeNotShed1770100000300 } from './1770100000300-time-not-shed.js';
import { NotedAgainst1770200000100 } from './1770200000100-noted-against.js';
import { AnotherPartner1770300000100 } from './1770300000100-another-partner.js';
import { SaidSince1770300000200 } from './1770300000200-said-since.js';
import { WithAParent1770300000300 } from './1770300000300-with-a-parent.js';
import { RelatedCases1770400000100 } from './1770400000100-related-cases.js';
import { NamedParent1770500000100 } from './1770500000100-named-parent.js';
import { AnotherSite1770500000200 } from './1770500000200-another-site.js';
import { ConditionalYes1770600000100 } from './1770600000100-conditional-yes.js';
import { OldEnough1770600000200 } from './1770600000200-old-enough.js';
import { ParentWhoCanLeave1770600000400 } from './1770600000400-parent-who-can-leave.js';
import { HoursOfTheOthers1770600000500 } from './1770600000500-hours-of-the-others.js';
import { NoChildAtTheGate1770600000600 } from './1770600000600-no-child-at-the-gate.js';
import { ParentNamedAnew1770700000001 } from './1770700000001-parent-named-anew.js';
import { ConditionsMet1770700000100 } from './1770700000100-conditions-met.js';
import { InvitedSaidAgain1770700000202 } from './1770700000202-invited-said-again.js';
import { LinkedNeverSeen1770700000500 } from './1770700000500-linked-never-seen.js';
import { ComeIn1770700000501 } from './1770700000501-come-in.js';
import { NoParentByDefault1770700000600 } from './1770700000600-no-parent-by-default.js';
import { ParentGoneAhead1770700000601 } from './1770700000601-parent-gone-ahead.js';
import { ThroughLiaisons1770700000700 } from './1770700000700-through-liaisons.js';
import { DangerReported1770700000701 } from './1770700000701-danger-reported.js';
import { ChildAlong1770700000800 } from './1770700000800-child-along.js';
import { AgreedForWhom1770700000801 } from './1770700000801-agreed-for-whom.js';
import { NoOfACompanion1770700000802 } from './1770700000802-no-of-a-companion.js';
import { LeanCasePolicies1770700000803 } from './1770700000803-lean-case-policies.js';
import { HerOwnWord1770700000900 } from './1770700000900-her-own-word.js';
import { WhoCanBeTheParent1770700000901 } from './1770700000901-who-can-be-the-parent.js';
import { ChildLeftBehind1770800000100 } from './1770800000100-child-left-behind.js';
import { KnownOnAnotherFile1770800000200 } from './1770800000200-known-on-another-file.js';
import { JourneyToKosovo1770800000300 } from './1770800000300-journey-to-kosovo.js';
import { AdmittedAnew1770900000100 } from './1770900000100-admitted-anew.js';
import { FindingTakenBack1770900000200 } from './1770900000200-finding-taken-back.js';
import { AnsweredForWhat1770900000300 } from './1770900000300-answered-for-what.js';
import { IdentifiersLetIn1771000000100 } from './1771000000100-identifiers-let-in.js';
import { NotBegunAnew1771000000200 } from './1771000000200-not-begun-anew.js';
import { DisclosedToThem1771000000300 } from './1771000000300-disclosed-to-them.js';
import { NamesakesAskedAgain1771000000400 } from './1771000000400-namesakes-asked-again.js';
import { NoSignatureAfterFreeing1771000000500 } from './1771000000500-no-signature-after-freeing.js';
import { CheckedBeforeTheRefusal1772000000010 } from './1772000000010-checked-before-the-refusal.js';
import { BackAfterLeaving1772000000100 } from './1772000000100-back-after-leaving.js';
import { ChildGoneAhead1772000000110 } from './1772000000110-child-gone-ahead.js';
import { JourneyTaken1772000000120 } from './1772000000120-journey-taken.js';
import { ApprovedUntilTheFlight1772000000400 } from './1772000000400-approved-until-the-flight.js';
import { DivertedApart1773000000010 } from './1773000000010-diverted-apart.js';
import { NoOutlastsErasure1773000000400 } from './1773000000400-no-outlasts-erasure.js';
import { NoWayToTheErased1773000000401 } from './1773000000401-no-way-to-the-erased.js';
import { ErasedOneOfAFamily1773100000300 } from './1773100000300-erased-one-of-a-family.js';
import { CorrectedDiversion1773100000301 } from './1773100000301-corrected-diversion.js';
import { SafeguardsOfAFew1774000000200 } from './1774000000200-safeguards-of-a-few.js';
import { CopiesOfReports1774000000300 } from './1774000000300-copies-of-reports.js';
import { NoToThePartnerHolds1774100000200 } from './1774100000200-no-to-the-partner-holds.js';
import { NoTakenBack1775000000200 } from './1775000000200-no-taken-back.js';
import { ToldOnHold1775000000201 } from './1775000000201-told-on-hold.js';
import { SignerChangedSides1775000000202 } from './1775000000202-signer-changed-sides.js';
import { BarEndsLinks1775000000300 } from './1775000000300-bar-ends-links.js';
import { NotLeftOnTheOldFile1775000000400 } from './1775000000400-not-left-on-the-old-file.js';
import { TakenBackFromAnotherOffice1775100000100 } from './1775100000100-taken-back-from-another-office.js';
import { WhoWasHanded1776100000100 } from './1776100000100-who-was-handed.js';
import { WhyLinksEnded1776100000200 } from './1776100000200-why-links-ended.js';
import { NotErasedWhenRemoved1776100000300 } from './1776100000300-not-erased-when-removed.js';
import { JoinedNames1776200000100 } from './1776200000100-joined-names.js';
import { FailedLookStands1776300000000 } from './1776300000000-failed-look-stands.js';
import { ToldWhileReviewed1776300000100 } from './1776300000100-told-while-reviewed.js';
import { UnfitOnAnotherFile1776300000200 } from './1776300000200-unfit-on-another-file.js';
import { PapersInDoubt1777000000100 } from './1777000000100-papers-in-doubt.js';
import { NoEmergencyAgainstHerWord1777000000200 } from './1777000000200-no-emergency-against-her-word.js';
import { DangerKeepsTheFile1777100000100 } from './1777100000100-danger-keeps-the-file.js';
import { HandedAbroad1777100000200 } from './1777100000200-handed-abroad.js';
import { NobodyLeavesUnmatched1777200000000 } from './1777200000000-nobody-leaves-unmatched.js';
import { NamesAsInPassports1777200000100 } from './1777200000100-names-as-in-passports.js';
import { PartnersHeardOut1778000000100 } from './1778000000100-partners-heard-out.js';
import { FirstNames1778300000100 } from './1778300000100-first-names.js';
import { NamesInOtherSpellings1778300000200 } from './1778300000200-names-in-other-spellings.js';
import { ErasureFreesNoFile1778300000300 } from './1778300000300-erasure-frees-no-file.js';
import { FoundOfWhoWasTakenOff1778500000200 } from './1778500000200-found-of-who-was-taken-off.js';
import { NoToThePartnerElsewhere1778600000100 } from './1778600000100-no-to-the-partner-elsewhere.js';
import { DoubtedPaperAnswersNothing1778600000200 } from './1778600000200-doubted-paper-answers-nothing.js';
import { FormerNumbers1779000000100 } from './1779000000100-former-numbers.js';
import { EveryPaperInDoubt1779000000200 } from './1779000000200-every-paper-in-doubt.js';
import { ToldOfANoElsewhere1779000000300 } from './1779000000300-told-of-a-no-elsewhere.js';
import { KnowARestore1779000000400 } from './1779000000400-know-a-restore.js';
import { PaperNamesItsPartner1779200000000 } from './1779200000000-paper-names-its-partner.js';
import { HerWordOnEveryFile1779300000000 } from './1779300000000-her-word-on-every-file.js';
import { ToldOnceSheIsKnown1779300000100 } from './1779300000100-told-once-she-is-known.js';
import { EraseInTurn1779300000200 } from './1779300000200-erase-in-turn.js';
import { LinkWhoHasNoKey1779300000300 } from './1779300000300-link-who-has-no-key.js';
import { WhoIsWhoInADump1779500000000 } from './1779500000000-who-is-who-in-a-dump.js';
import { KnowARecovery1779500000100 } from './1779500000100-know-a-recovery.js';
import { YesAfterAStatedNo1779500000200 } from './1779500000200-yes-after-a-stated-no.js';
import { ToldOnceOfEachRefusal1779500000300 } from './1779500000300-told-once-of-each-refusal.js';
import { WhenDoubted1779600000000 } from './1779600000000-when-doubted.js';
import { WatchTheWay1779600000100 } from './1779600000100-watch-the-way.js';
import { HaltForDanger1780000000000 } from './1780000000000-halt-for-danger.js';
import { SurvivorsHandedOver1780000000200 } from './1780000000200-survivors-handed-over.js';
import { NoShows1780000000210 } from './1780000000210-no-shows.js';
import { HaltForWhereabouts1780100000000 } from './1780100000000-halt-for-whereabouts.js';
import { HaltForRelatedCases1780200000000 } from './1780200000000-halt-for-related-cases.js';
import { HerNoToTracing1780300000150 } from './1780300000150-her-no-to-tracing.js';
import { CatchUp1780400000000 } from './1780400000000-catch-up.js';
import { LessonsOfClosedFiles1780500000000 } from './1780500000000-lessons-of-closed-files.js';
import { FiledAfterHerNo1780500000300 } from './1780500000300-filed-after-her-no.js';
import { OutOfTheFamily1780500000500 } from './1780500000500-out-of-the-family.js';
import { FamilyOfTheOldFile1780600000000 } from './1780600000000-family-of-the-old-file.js';
import { NotShedWithTheOldFile1780600000001 } from './1780600000001-not-shed-with-the-old-file.js';
import { DeclineNotRevived1780600000002 } from './1780600000002-decline-not-revived.js';
import { BackAfterAReturn1780600000003 } from './1780600000003-back-after-a-return.js';
import { LinksOfWhoIsOut1780600000100 } from './1780600000100-links-of-who-is-out.js';
import { AskedByTheFormer1780600000101 } from './1780600000101-asked-by-the-former.js';
import { SaltGoesWithPlaces1780600000200 } from './1780600000200-salt-goes-with-places.js';
import { ReadersAmongPartners1780600000400 } from './1780600000400-readers-among-partners.js';
import { MoreOfAPlace1780700000000 } from './1780700000000-more-of-a-place.js';
import { FewEmergenciesOfPartners1780700000200 } from './1780700000200-few-emergencies-of-partners.js';
import { AnewAfterAHold1780700000400 } from './1780700000400-anew-after-a-hold.js';
import { EndedByAnAct1780800000000 } from './1780800000000-ended-by-an-act.js';
import { AsItWasReviewed1780800000100 } from './1780800000100-as-it-was-reviewed.js';
import { WithinItsCase1780800000200 } from './1780800000200-within-its-case.js';
import { KnowTheKeyStore1780900000100 } from './1780900000100-know-the-key-store.js';
import { FamilyElsewhere1780900000200 } from './1780900000200-family-elsewhere.js';
import { AsOfItsHour1780900001000 } from './1780900001000-as-of-its-hour.js';
import { ToldLongAgo1781000000100 } from './1781000000100-told-long-ago.js';
import { AuthoritiesAtWork1781000000200 } from './1781000000200-authorities-at-work.js';
import { FewRows1781000000900 } from './1781000000900-few-rows.js';
import { GeneralStopAtOnce1781100000100 } from './1781100000100-general-stop-at-once.js';
import { EveryHold1781100400000 } from './1781100400000-every-hold.js';
import { ErasuresByTime1781100400100 } from './1781100400100-erasures-by-time.js';
import { KeysThatCameBack1781100400200 } from './1781100400200-keys-that-came-back.js';
import { ParentOldEnough1781100200000 } from './1781100200000-parent-old-enough.js';
import { FilesInRounds1781100500000 } from './1781100500000-files-in-rounds.js';
import { StandingReadOnce1781200000000 } from './1781200000000-standing-read-once.js';
import { OneCaseAlone1781200000100 } from './1781200000100-one-case-alone.js';
import { EnteredAgainByName1781200200000 } from './1781200200000-entered-again-by-name.js';
import { NoOfAFormerEntry1781200200100 } from './1781200200100-no-of-a-former-entry.js';
import { HandedDeparture1781200200200 } from './1781200200200-handed-departure.js';
import { FindingsGoToo1781200100000 } from './1781200100000-findings-go-too.js';
import { HaltForWhoVanished1781200100100 } from './1781200100100-halt-for-who-vanished.js';
import { RefusalNotShed1781300100000 } from './1781300100000-refusal-not-shed.js';
import { AsSheLeft1781300500000 } from './1781300500000-as-she-left.js';
import { RefusalTakenBack1781400100000 } from './1781400100000-refusal-taken-back.js';
import { RefusalKept1781400110000 } from './1781400110000-refusal-kept.js';
import { DangerKeepsTheReports1781400300000 } from './1781400300000-danger-keeps-the-reports.js';
import { MissingKeepsTheFile1781400310000 } from './1781400310000-missing-keeps-the-file.js';
import { OtherFileKeepsTheFile1781400320000 } from './1781400320000-other-file-keeps-the-file.js';
import { LegalHold1781400330000 } from './1781400330000-legal-hold.js';
import { GeneralStopNotShed1781400500000 } from './1781400500000-general-stop-not-shed.js';
import { NeverLeftOnIt1781400510000 } from './1781400510000-never-left-on-it.js';
import { RefusedFromTheStart1781400700000 } from './1781400700000-refused-from-the-start.js';
import { NoSinceHerYes1781400710000 } from './1781400710000-no-since-her-yes.js';
import { YesOfAChild1781500000000 } from './1781500000000-yes-of-a-child.js';
import { MetByAnother1781500010000 } from './1781500010000-met-by-another.js';
import { WithdrawnCopies1781500100000 } from './1781500100000-withdrawn-copies.js';
import { DeclinedFreely1781500400000 } from './1781500400000-declined-freely.js';
import { ChildAfterUntying1781500410000 } from './1781500410000-child-after-untying.js';
import { StopsAtRisk1781600200000 } from './1781600200000-stops-at-risk.js';
import { FitForOneJourney1781600210000 } from './1781600210000-fit-for-one-journey.js';
import { IssuerGoesWithTheFile1781600300000 } from './1781600300000-issuer-goes-with-the-file.js';
import { EndsAtRisk1781700400000 } from './1781700400000-ends-at-risk.js';
import { ContactsSince1781700410000 } from './1781700410000-contacts-since.js';
import { UnknownLetsNothingPass1781700700000 } from './1781700700000-unknown-lets-nothing-pass.js';
import { NeitherHiddenNorAnswered1781700900000 } from './1781700900000-neither-hidden-nor-answered.js';
import { UncalledFunctions1781700900100 } from './1781700900100-uncalled-functions.js';
import { RelativesJudgedAlike1781800000000 } from './1781800000000-relatives-judged-alike.js';
import { FailedLookSuspends1781800000100 } from './1781800000100-failed-look-suspends.js';
import { OvertakenOutcome1781800000200 } from './1781800000200-overtaken-outcome.js';
import { OrderMeetsRevision1781800000300 } from './1781800000300-order-meets-revision.js';
import { AssessmentTakenBack1781800100000 } from './1781800100000-assessment-taken-back.js';
import { BarredAfterSigning1781800100100 } from './1781800100100-barred-after-signing.js';
import { AwaitedAfterDiversion1781800300000 } from './1781800300000-awaited-after-diversion.js';
import { HandOverMeetsOrder1781900200000 } from './1781900200000-hand-over-meets-order.js';
import { LinksJudgeConflicts1781900200100 } from './1781900200100-links-judge-conflicts.js';
import { StandingInParts1781900400000 } from './1781900400000-standing-in-parts.js';
import { DaysPlannedOnce1781900400100 } from './1781900400100-days-planned-once.js';
import { RetentionClock1782000100000 } from './1782000100000-retention-clock.js';
import { LinkMeetsSignature1782000300000 } from './1782000300000-link-meets-signature.js';
import { TouchedByBoth1782000300100 } from './1782000300100-touched-by-both.js';
import { YesOfARemovedGuardian1782000400000 } from './1782000400000-yes-of-a-removed-guardian.js';
import { HappenedAgain1782100000000 } from './1782100000000-happened-again.js';
import { EveryStopCounts1782100300000 } from './1782100300000-every-stop-counts.js';
import { EachChildThatStays1782100300100 } from './1782100300100-each-child-that-stays.js';
import { NoLevelRises1782100400000 } from './1782100400000-no-level-rises.js';
import { BarredBeforeTheLink1782200000000 } from './1782200000000-barred-before-the-link.js';
import { DetainedOnAnotherFile1782200100000 } from './1782200100000-detained-on-another-file.js';

/** Intake's schema, oldest first. */

export const MIGRATIONS: readonly MigrationClass[] = [
  CaseRecord1764000001000,
  People1764000002000,
  Acts1764000003000,
  Projections1764000004000,
  Infrastructure1764000005000,
  Rights1764000006000,
  Clearance1764000007000,
  Guard1764000008000,
  CaseStanding1764000009000,
  ImportedRows1764000010000,
  HandOver1764000011000,
  Finding1764000012000,
  OnePairOfEyes1764000013000,
  OwnSide1764000014000,
  KeysApart1764000020000,
  EarlierFiles1764000021000,
  Erasure1764000022000,
  OpenedIdentities1764000023000,
  RetentionFromRecord1764000024000,
  EvidenceFiles1764000030000,
  EvidenceRequests1764000031000,
  DocumentOversight1764000032000,
  DueFirst1764000033000,
  OversightFigures1764000041000,
  Worklist1764000045000,
  EvidenceLetters1764000050000,
  NoSecondSide1764000051000,
  HealthReports1764000052000,
  Lessons1764000053000,
  FindFew1764000054000,
  PlansKept1765000001000,
  NamedBeforeDeparture1765000002000,
  FewEmergencies1765000003000,
  DueByState1765000005000,
  ShortReference1765000007000,
  QuestionsLeftOpen1765000009000,
  OwnWords1765000010000,
  FormerAuthority1765000011000,
  KnownAuthorities1765000012000,
  EndsOfRecords1766000001000,
  SealedTexts1766000002000,
  SealedJourneys1766000003000,
  SealedPlaces1766000004000,
  EndedVisits1766000005000,
  AccessesToPerson1766700000301,
  ToldByInvitation1766700000403,
  AdditionsThatSayYes1766700000501,
  WorklistDue1767000001000,
  KeysOfPersons1767000001000,
  NoIdentityForIdentifiers1767000002000,
  NamesOfColleagues1767000003000,
  WhoStillTravels1767000004000,
  SealedPapers1767000004000,
  WhatWasRecorded1767000009000,
  CasesOfOthers1767000010000,
  WorkersForNobody1767000011000,
  ConsentTakenBack1768000001000,
  ChildrenAlong1768000001001,
  LookedAtSince1768000002000,
  ReviewedWays1768000002001,
  ShownOut1768000002002,
  OnePersonTwoFiles1768000003000,
  SomebodyElse1768000003100,
  DisclosedBefore1768000003200,
  EitherFile1768000003300,
  OtherSides1768000004000,
  AnsweredObjections1768000004100,
  ReopenedRefusals1768000004200,
  PlansKeptAnew1768000009000,
  DeadLetterAlerts1768100000101,
  SilenceAfterDeparture1768100000104,
  HoursAccepted1768700000001,
  AnsweredAsShown1768700000201,
  FilesJudgedOnce1768700000202,
  WhoseTurn1769000001000,
  AllAccesses1769000010000,
  LettersOfErased1769000010100,
  InvitedSaid1769000020000,
  NewestPersons1769000040000,
  ClosedLongAgo1769000050000,
  InvitedAccounts1769000080000,
  DaysToObject1769000081000,
  AccessesToCases1769100000101,
  MonitorsChangeNothing1769100000102,
  WorklistByTurn1769200000000,
  AskedFirst1769200000200,
  GuardsKeepPlans1769200000900,
  SeniorsSign1769200001000,
  PartnersSeeTheirPart1769300000600,
  PromisedDays1769300000700,
  NamesWithoutAYear1769300001100,
  HandedOverByConsent1769300001200,
  TurnOfWhoMay1769300001300,
  SuspensionsOnRecord1769300003000,
  LetInElsewhere1769300003001,
  RefusedSince1769300005000,
  AnswersAskedNow1769300005100,
  AnswersThatStay1769300005200,
  LeftBehind1769300005300,
  WatchedLog1769300006000,
  WhoLeft1769300006010,
  WordOfThePerson1769300006020,
  InvitedByAccount1769300007000,
  NoOnAnotherFile1769300008000,
  ToldAnew1769300008100,
  SpokenFor1769400008000,
  AskedAtTheDoor1769400008010,
  WhoOrdered1769500000100,
  ErasedAgain1769500000200,
  IndexFromIdentities1769500000300,
  OwnTurnFirst1769500000400,
  InvitedPlannedOnce1769600000100,
  ErasedOnlyWhenClosed1769600000200,
  ClosedAnew1769700000100,
  JobWaits1769800000100,
  FoundByIndex1769800000200,
  StatesAreMany1769800000500,
  NobodyLeftAtTheGate1769900000100,
  ChosenForWhom1769900000200,
  SupportThatFell1769900000300,
  JourneysThatCount1769900000400,
  HeldAndHeard1769900000500,
  FamilyTiedLater1769900000600,
  NothingWalkedAround1770000000100,
  ReportsFiledLate1770000000200,
  LiftOvertaken1770100000100,
  DeclinedForHerself1770100000200,
  TimeNotShed1770100000300,
  NotedAgainst1770200000100,
  AnotherPartner1770300000100,
  SaidSince1770300000200,
  WithAParent1770300000300,
  RelatedCases1770400000100,
  NamedParent1770500000100,
  AnotherSite1770500000200,
  ConditionalYes1770600000100,
  OldEnough1770600000200,
  ParentWhoCanLeave1770600000400,
  HoursOfTheOthers1770600000500,
  NoChildAtTheGate1770600000600,
  ParentNamedAnew1770700000001,
  ConditionsMet1770700000100,
  InvitedSaidAgain1770700000202,
  LinkedNeverSeen1770700000500,
  ComeIn1770700000501,
  NoParentByDefault1770700000600,
  ParentGoneAhead1770700000601,
  ThroughLiaisons1770700000700,
  DangerReported1770700000701,
  ChildAlong1770700000800,
  AgreedForWhom1770700000801,
  NoOfACompanion1770700000802,
  LeanCasePolicies1770700000803,
  HerOwnWord1770700000900,
  WhoCanBeTheParent1770700000901,
  ChildLeftBehind1770800000100,
  KnownOnAnotherFile1770800000200,
  JourneyToKosovo1770800000300,
  AdmittedAnew1770900000100,
  FindingTakenBack1770900000200,
  AnsweredForWhat1770900000300,
  IdentifiersLetIn1771000000100,
  NotBegunAnew1771000000200,
  DisclosedToThem1771000000300,
  NamesakesAskedAgain1771000000400,
  NoSignatureAfterFreeing1771000000500,
  CheckedBeforeTheRefusal1772000000010,
  BackAfterLeaving1772000000100,
  ChildGoneAhead1772000000110,
  JourneyTaken1772000000120,
  ApprovedUntilTheFlight1772000000400,
  DivertedApart1773000000010,
  NoOutlastsErasure1773000000400,
  NoWayToTheErased1773000000401,
  ErasedOneOfAFamily1773100000300,
  CorrectedDiversion1773100000301,
  SafeguardsOfAFew1774000000200,
  CopiesOfReports1774000000300,
  NoToThePartnerHolds1774100000200,
  NoTakenBack1775000000200,
  ToldOnHold1775000000201,
  SignerChangedSides1775000000202,
  BarEndsLinks1775000000300,
  NotLeftOnTheOldFile1775000000400,
  TakenBackFromAnotherOffice1775100000100,
  WhoWasHanded1776100000100,
  WhyLinksEnded1776100000200,
  NotErasedWhenRemoved1776100000300,
  JoinedNames1776200000100,
  FailedLookStands1776300000000,
  ToldWhileReviewed1776300000100,
  UnfitOnAnotherFile1776300000200,
  PapersInDoubt1777000000100,
  NoEmergencyAgainstHerWord1777000000200,
  DangerKeepsTheFile1777100000100,
  HandedAbroad1777100000200,
  NobodyLeavesUnmatched1777200000000,
  NamesAsInPassports1777200000100,
  PartnersHeardOut1778000000100,
  FirstNames1778300000100,
  NamesInOtherSpellings1778300000200,
  ErasureFreesNoFile1778300000300,
  FoundOfWhoWasTakenOff1778500000200,
  NoToThePartnerElsewhere1778600000100,
  DoubtedPaperAnswersNothing1778600000200,
  FormerNumbers1779000000100,
  EveryPaperInDoubt1779000000200,
  ToldOfANoElsewhere1779000000300,
  KnowARestore1779000000400,
  PaperNamesItsPartner1779200000000,
  HerWordOnEveryFile1779300000000,
  ToldOnceSheIsKnown1779300000100,
  EraseInTurn1779300000200,
  LinkWhoHasNoKey1779300000300,
  WhoIsWhoInADump1779500000000,
  KnowARecovery1779500000100,
  YesAfterAStatedNo1779500000200,
  ToldOnceOfEachRefusal1779500000300,
  WhenDoubted1779600000000,
  WatchTheWay1779600000100,
  HaltForDanger1780000000000,
  SurvivorsHandedOver1780000000200,
  NoShows1780000000210,
  HaltForWhereabouts1780100000000,
  HaltForRelatedCases1780200000000,
  HerNoToTracing1780300000150,
  CatchUp1780400000000,
  LessonsOfClosedFiles1780500000000,
  FiledAfterHerNo1780500000300,
  OutOfTheFamily1780500000500,
  FamilyOfTheOldFile1780600000000,
  NotShedWithTheOldFile1780600000001,
  DeclineNotRevived1780600000002,
  BackAfterAReturn1780600000003,
  LinksOfWhoIsOut1780600000100,
  AskedByTheFormer1780600000101,
  SaltGoesWithPlaces1780600000200,
  ReadersAmongPartners1780600000400,
  MoreOfAPlace1780700000000,
  FewEmergenciesOfPartners1780700000200,
  AnewAfterAHold1780700000400,
  EndedByAnAct1780800000000,
  AsItWasReviewed1780800000100,
  WithinItsCase1780800000200,
  KnowTheKeyStore1780900000100,
  FamilyElsewhere1780900000200,
  AsOfItsHour1780900001000,
  ToldLongAgo1781000000100,
  AuthoritiesAtWork1781000000200,
  FewRows1781000000900,
  GeneralStopAtOnce1781100000100,
  EveryHold1781100400000,
  ErasuresByTime1781100400100,
  KeysThatCameBack1781100400200,
  ParentOldEnough1781100200000,
  FilesInRounds1781100500000,
  StandingReadOnce1781200000000,
  OneCaseAlone1781200000100,
  EnteredAgainByName1781200200000,
  NoOfAFormerEntry1781200200100,
  HandedDeparture1781200200200,
  FindingsGoToo1781200100000,
  HaltForWhoVanished1781200100100,
  RefusalNotShed1781300100000,
  AsSheLeft1781300500000,
  RefusalTakenBack1781400100000,
  RefusalKept1781400110000,
  DangerKeepsTheReports1781400300000,
  MissingKeepsTheFile1781400310000,
  OtherFileKeepsTheFile1781400320000,
  LegalHold1781400330000,
  GeneralStopNotShed1781400500000,
  NeverLeftOnIt1781400510000,
  RefusedFromTheStart1781400700000,
  NoSinceHerYes1781400710000,
  YesOfAChild1781500000000,
  MetByAnother1781500010000,
  WithdrawnCopies1781500100000,
  DeclinedFreely1781500400000,
  ChildAfterUntying1781500410000,
  StopsAtRisk1781600200000,
  FitForOneJourney1781600210000,
  IssuerGoesWithTheFile1781600300000,
  EndsAtRisk1781700400000,
  ContactsSince1781700410000,
  UnknownLetsNothingPass1781700700000,
  NeitherHiddenNorAnswered1781700900000,
  UncalledFunctions1781700900100,
  RelativesJudgedAlike1781800000000,
  FailedLookSuspends1781800000100,
  OvertakenOutcome1781800000200,
  OrderMeetsRevision1781800000300,
  AssessmentTakenBack1781800100000,
  BarredAfterSigning1781800100100,
  AwaitedAfterDiversion1781800300000,
  HandOverMeetsOrder1781900200000,
  LinksJudgeConflicts1781900200100,
  StandingInParts1781900400000,
  DaysPlannedOnce1781900400100,
  RetentionClock1782000100000,
  LinkMeetsSignature1782000300000,
  TouchedByBoth1782000300100,
  YesOfARemovedGuardian1782000400000,
  HappenedAgain1782100000000,
  EveryStopCounts1782100300000,
  EachChildThatStays1782100300100,
  NoLevelRises1782100400000,
  BarredBeforeTheLink1782200000000,
  DetainedOnAnotherFile1782200100000,
  auditLogMigration({ sequencer: 'intake_worker', reader: 'intake_acts' }),
  rememberedAnswersMigration({ answers: 'intake_acts', upkeep: 'intake_worker' }),
  auditRetentionMigration({ sequencer: 'intake_worker' }),
  auditReadersMigration({ sequencer: 'intake_worker', reader: 'intake_acts' }),
  ownMessagesMigration({ withOutbox: false }),
  OwnersFunctions1780800000900,
  ownVoiceMigration('intake'),
];
